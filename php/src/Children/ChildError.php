<?php

declare(strict_types=1);

namespace Pogod\Children;

use Throwable;

/**
 * Why a child has failed, as its parent reads it: the class and the message of its exception, with or without pogod.
 *
 * @internal
 */
final class ChildError
{
    /** How the packages begin a reason. The family keeps 512 bytes of it, which may end anywhere. */
    private const REASON = '/^(?:Laravel: )?(?<class>[\w\\\\\x80-\xff]+)(?:@anonymous[^ ]*?)?(?:: (?<message>.*?))?'
        . ' in (?:' . self::IN_FILE . '|' . self::IN_CLOSURE . ')$/sD';

    private const IN_FILE = '(?:(?! in )[^\n])+\.php(?:(?! in )[^\n])*:\d+'
        . '(?:\n(?:Stack trace|Caused by).*|\n[^\n]{0,11})?';

    /** A queued closure has its whole code in place of a file's name. */
    private const IN_CLOSURE = 'laravel-serializable-closure:.*';

    public static function of(Throwable $e): string
    {
        return get_debug_type($e) . ": {$e->getMessage()}";
    }

    /** A reason that the node or the handler has worded stays as it is. */
    public static function inReason(string $reason): string
    {
        return preg_match(self::REASON, $reason, $parts) === 1
            ? "{$parts['class']}: " . ($parts['message'] ?? '')
            : (str_starts_with($reason, 'Laravel: ') ? substr($reason, strlen('Laravel: ')) : $reason);
    }
}
