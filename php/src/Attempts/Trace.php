<?php

declare(strict_types=1);

namespace Pogod\Attempts;

use Exception;
use Throwable;

/**
 * Words exceptions and stack traces for a reason, so that no cut takes the application's own line.
 *
 * @internal
 */
final class Trace
{
    /** pogod keeps 8 KiB of a reason. The rest is for what a caller puts before it. */
    private const MOST_BYTES = 7680;

    /** A call from a file, and the call after it, which names the function that has made it. */
    private const CALL = '~\n#\d+ ([^\n]+?\.php)\((\d+)\): [^\n]*(?=(\n#\d+ [^\n]*))~';

    /** As in the node's queue/reason. */
    private const LIBRARY = '~(?<!/views|/lang)/(vendor|pogod-packages|share/php|share/pogod|var/cache)/|^phar:~';

    /** The exception comes first, then its causes, and then its trace. */
    public static function of(Throwable $e): string
    {
        $trace = "\nStack trace:\n" . $e->getTraceAsString();
        $room = self::MOST_BYTES - min(strlen($trace), intdiv(self::MOST_BYTES, 4));

        $headlines = '';
        for ($one = $e; $one !== null; $one = $one->getPrevious()) {
            $name = ($one === $e ? '' : "\nCaused by ") . get_debug_type($one) . ': ';
            $place = " in {$one->getFile()}:{$one->getLine()}";
            $left = $room - strlen($headlines . $name . $place);
            if ($left < 0 && $one !== $e) {
                break;
            }

            // A message leaves half of the room to the causes.
            $most = max(0, $one->getPrevious() === null ? $left : intdiv($left, 2));
            $headlines .= $name . substr($one->getMessage(), 0, $most) . $place;
        }

        // The node's replacement for a byte that is not UTF-8 is longer, and would push the trace out.
        return Report::text($headlines . self::cut($trace, self::MOST_BYTES - strlen($headlines)));
    }

    /** Keeps the innermost calls that fit, and the application's innermost one. It splits no line. */
    public static function cut(string $trace, int $bytes): string
    {
        if (strlen($trace) <= $bytes) {
            return $trace;
        }

        $own = self::ownCall($trace);
        $isLost = $own !== null && $own['end'] > $bytes && strlen("\nStack trace:{$own['text']}") <= $bytes;
        $last = $isLost ? $own['text'] : '';
        $inner = substr($trace, 0, max(0, $bytes - strlen($last)) + 1);

        return substr($inner, 0, (int) strrpos($inner, "\n")) . $last;
    }

    /** For the handler of a time-out: " in FILE:LINE" of the application's code that it has interrupted, or ''. */
    public static function interrupted(): string
    {
        $own = self::ownCall("\n" . (new Exception())->getTraceAsString());

        return $own === null ? '' : " in {$own['place']}";
    }

    /** @return array{place: string, text: string, end: int}|null */
    private static function ownCall(string $trace): ?array
    {
        preg_match_all(self::CALL, $trace, $calls, PREG_SET_ORDER);
        foreach ($calls as [$call, $file, $line, $next]) {
            $isForeign = preg_match(self::LIBRARY, strtr($file, '\\', '/')) === 1
                || preg_match('~^\n#\d+ (\{main}|.*?[)\]]: Pogod\\\\)~', $next) === 1;
            if (!$isForeign) {
                $text = $call . $next;

                return ['place' => "$file:$line", 'text' => $text, 'end' => strpos($trace, $text) + strlen($text)];
            }
        }

        return null;
    }
}
