<?php

declare(strict_types=1);

namespace Pogod\Laravel\Framework;

use Illuminate\Bus\UniqueLock;
use Illuminate\Contracts\Cache\Store;
use Illuminate\Database\DatabaseTransactionRecord;
use Illuminate\Database\DatabaseTransactionsManager;
use Illuminate\Foundation\Bus\PendingDispatch;
use Illuminate\Queue\Jobs\Job;
use Illuminate\Queue\Middleware\WithoutOverlapping;
use Illuminate\Queue\Worker;
use Illuminate\Queue\WorkerOptions;

/**
 * Reads from the call stack what Laravel does not pass on. It gives no job to a mail, and in version 10 none to a
 * job's failed().
 *
 * @internal
 */
final class Caller
{
    private const NEAR = 11;

    /** Frames from a macro of the cache to its caller, also through a wrapper of the cache. */
    private const NEXT_TO_MACRO = 7;

    private function __construct(public readonly ?Job $job, public readonly bool $isFailing)
    {
    }

    /** The innermost job that runs, or whose failed() runs. */
    public static function now(): self
    {
        foreach (self::frames() as $frame) {
            if (($frame['object'] ?? null) instanceof Job && in_array($frame['function'], ['fire', 'failed'], true)) {
                return new self($frame['object'], $frame['function'] === 'failed');
            }
        }

        return new self(null, false);
    }

    /** @param class-string $class */
    public static function isWithin(string $class): bool
    {
        return in_array($class, array_column(self::frames(), 'class'), true);
    }

    /**
     * @template T of object
     *
     * @param class-string<T> $class
     *
     * @return T|null the first such object whose method was called, and has not returned
     */
    public static function outermost(string $class): ?object
    {
        foreach (array_reverse(self::objects()) as $caller) {
            if ($caller instanceof $class) {
                return $caller;
            }
        }

        return null;
    }

    /** @return list<object> those whose methods were called and have not returned, the innermost first */
    public static function objects(): array
    {
        return array_column(self::frames(), 'object');
    }

    /** Whether WithoutOverlapping asks for a lock. */
    public static function guardsOverlap(): bool
    {
        $callers = array_column(debug_backtrace(DEBUG_BACKTRACE_IGNORE_ARGS, self::NEXT_TO_MACRO), 'class');

        return in_array(WithoutOverlapping::class, $callers, true);
    }

    /** The job whose unique lock is asked for. Null also if a store such as "failover" only passes that call on. */
    public static function jobToLock(): ?object
    {
        foreach (debug_backtrace(DEBUG_BACKTRACE_PROVIDE_OBJECT, self::NEAR) as $frame) {
            if (($frame['object'] ?? null) instanceof Store) {
                return null;
            }
            if ($frame['function'] === 'acquire' && ($frame['class'] ?? null) === UniqueLock::class) {
                return $frame['args'][0] ?? null;
            }
        }

        return null;
    }

    /** Whether dispatch() asks for a unique job's lock. It gives that job to the bus next. */
    public static function locksForDispatch(): bool
    {
        $frames = debug_backtrace(DEBUG_BACKTRACE_PROVIDE_OBJECT | DEBUG_BACKTRACE_IGNORE_ARGS, 2 * self::NEAR);
        while ($frame = array_shift($frames)) {
            if (($frame['class'] ?? null) === UniqueLock::class) {
                return get_debug_type($frames[0]['object'] ?? null) === PendingDispatch::class;
            }
        }

        return false;
    }

    /** Whether the dispatch a few calls further up has afterResponse(), so that its job goes to no queue. */
    public static function dispatchesAfterResponse(): bool
    {
        foreach (debug_backtrace(DEBUG_BACKTRACE_PROVIDE_OBJECT, 2 * self::NEAR) as $frame) {
            if (($frame['object'] ?? null) instanceof PendingDispatch) {
                return Internals::isAfterResponse($frame['object']);
            }
        }

        return false;
    }

    /** Those of the worker whose loop calls, whatever its class. Null if a job or other code does. */
    public static function optionsOfLoop(): ?WorkerOptions
    {
        foreach (debug_backtrace() as $frame) {
            $options = ($frame['object'] ?? null) instanceof Worker ? $frame['args'][2] ?? null : null;
            if ($options instanceof WorkerOptions) {
                return in_array($frame['function'], ['daemon', 'runNextJob'], true) ? $options : null;
            }
        }

        return null;
    }

    public static function continuesChain(): bool
    {
        return in_array('dispatchNextJobInChain', array_column(self::frames(), 'function'), true);
    }

    /** Whether schedule:run asks whether this server is to run a task with onOneServer(). */
    public static function choosesServer(): bool
    {
        $functions = array_column(self::frames(), 'function');

        return in_array('runSingleServerEvent', $functions, true) && !in_array('runEvent', $functions, true);
    }

    /** Whether the callbacks of a rollback run. */
    public static function rollsBack(): bool
    {
        $ofManager = collect(self::frames())->where('class', DatabaseTransactionsManager::class);

        return $ofManager->contains('function', 'rollback');
    }

    /** The file and the line of the innermost call of transaction(), or null. */
    public static function placeOfTransaction(): ?string
    {
        $frame = collect(self::frames())->firstWhere('function', 'transaction');

        return $frame === null ? null : self::placeOf($frame);
    }

    /**
     * What runs because a transaction has committed: a callback, or the destructor of its closure's result.
     *
     * @param string|null  $place see placeOfTransaction()
     * @param class-string $upTo  the callers of such an object do not count
     *
     * @return 'callback'|'result'|null
     */
    public static function afterCommit(string $connection, ?string $place, string $upTo): ?string
    {
        foreach (self::frames() as $frame) {
            $object = $frame['object'] ?? null;
            if ($object instanceof $upTo) {
                return null;
            }

            $isOwnRecord = $object instanceof DatabaseTransactionRecord && $object->connection === $connection;
            if ($isOwnRecord && $frame['function'] === 'executeCallbacks') {
                return 'callback';
            }
            if ($frame['function'] === '__destruct' && self::placeOf($frame) === $place) {
                return 'result';
            }
        }

        return null;
    }

    /** Whether this object's failed() runs, whoever has called that. */
    public static function isFailedOf(object $handler): bool
    {
        $isIt = static fn (array $frame) => $frame['function'] === 'failed' && ($frame['object'] ?? null) === $handler;

        return array_filter(self::frames(), $isIt) !== [];
    }

    /** @return list<array<string, mixed>> */
    private static function frames(): array
    {
        return debug_backtrace(DEBUG_BACKTRACE_PROVIDE_OBJECT | DEBUG_BACKTRACE_IGNORE_ARGS);
    }

    /** @param array<string, mixed> $frame */
    private static function placeOf(array $frame): string
    {
        return ($frame['file'] ?? '') . ':' . ($frame['line'] ?? '');
    }
}
