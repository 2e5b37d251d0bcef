<?php

declare(strict_types=1);

namespace Pogod\Pushes;

use Closure;
use Throwable;

/**
 * Tells of a push that was accepted, and has become no job.
 *
 * @internal
 */
final class Dropped
{
    /** @var (Closure(Push, string, ?string): void)|null a framework's; it gets a line for its log, and the holder */
    public static ?Closure $listener = null;

    /** @param string $holder the id of the job that has the key; "" if that is not known */
    public static function asDuplicate(Push $push, string $holder = ''): void
    {
        if (!isset($push->options['unique_key']) || $push->replaces()) {
            return; // it was repeated with its idempotency key, and nothing is lost
        }

        $other = $holder === '' ? 'another job' : "job $holder";
        $or = isset($push->options['idempotency_key']) ? ' or its idempotency key' : '';
        self::tell($push, "as a duplicate: $other has its key \"{$push->options['unique_key']}\"$or", $holder);
    }

    public static function asDeletedRow(Push $push): void
    {
        self::tell($push, 'because its row was deleted from the outbox', null);
    }

    /**
     * It does not throw, because the other pushes of a commit must not seem to have failed.
     *
     * @param string|null $holder null if the push is no duplicate
     */
    private static function tell(Push $push, string $why, ?string $holder): void
    {
        $line = preg_replace('/[\x00-\x1f\x7f]/', '?', "pogod has dropped {$push->describe()} $why");
        try {
            self::$listener ? (self::$listener)($push, $line, $holder) : error_log($line);
        } catch (Throwable $e) {
            error_log("$line; then {$e->getMessage()}");
        }
    }
}
