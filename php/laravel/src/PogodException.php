<?php

declare(strict_types=1);

namespace Pogod\Laravel;

use Pogod\Node\Answer;
use Pogod\Node\Extension;
use RuntimeException;

/** pogod has refused a call, or could not be asked. getCode() is one of the constants. */
final class PogodException extends RuntimeException
{
    public const QUEUE_FULL = 0;
    public const UNAVAILABLE = 2;
    public const TOO_LARGE = 3;
    public const SHUTTING_DOWN = 4;
    /** The only code after which a push may still have taken place. */
    public const FAILED = 5;
    public const UNKNOWN_QUEUE = 6;

    /** False if the call has certainly changed nothing. A node that is short of disk space also answers FAILED. */
    public function mayHaveTakenPlace(): bool
    {
        SharedCode::load();

        return Answer::behind($this)->mayHaveTakenPlace();
    }

    /** Jobs are taken only through the extension. */
    public static function unlessExtensionIsLoaded(): void
    {
        if (!Extension::has('queue_push_with')) {
            throw new self(
                'This PHP cannot take jobs from pogod, because it has no pogo.so. Leave them to the workers of '
                    . '`pogod serve`, or run `pogod php artisan queue:work` on the machine of a node.',
                self::UNAVAILABLE,
            );
        }
    }
}
