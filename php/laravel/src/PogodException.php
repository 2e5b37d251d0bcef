<?php

declare(strict_types=1);

namespace Pogod\Laravel;

use Pogod\Answers\Answer;
use Pogod\Node\Gateway;
use RuntimeException;

/** pogod has refused a call, or could not be asked. getCode() is one of the constants. */
final class PogodException extends RuntimeException
{
    /** The queue is at its `max_messages` or `max_bytes`. */
    public const QUEUE_FULL = 0;

    /** No node could be reached, and nothing was sent. */
    public const UNAVAILABLE = 2;

    /** The payload is over the queue's `max_payload_bytes`. */
    public const TOO_LARGE = 3;

    /** The node is stopping, and takes no more pushes. */
    public const SHUTTING_DOWN = 4;

    /** Any other failure. It is the only code after which a push may still have taken place. */
    public const FAILED = 5;

    /** The queue's name is invalid, or the queue is not declared and cannot be created. */
    public const UNKNOWN_QUEUE = 6;

    /** False if the call has certainly changed nothing. A node that is short of disk space also answers FAILED. */
    public function mayHaveTakenPlace(): bool
    {
        return Answer::behind($this)->mayHaveTakenPlace();
    }

    /** Throws unless this PHP has pogod's extension. Another one may have the same name. */
    public static function unlessExtensionIsLoaded(): void
    {
        if (!Gateway::isLinked()) {
            throw new self(
                'This PHP has no pogo.so of pogod. Run `pogod php artisan queue:work` on the machine of a node, '
                    . 'or `php artisan queue:work` with POGOD_URL.',
                self::UNAVAILABLE,
            );
        }
    }
}
