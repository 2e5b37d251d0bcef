<?php

declare(strict_types=1);

namespace Pogod\Laravel\Queue;

use Illuminate\Queue\Worker as LaravelWorker;
use Illuminate\Queue\WorkerOptions;
use Pogod\Laravel\Remote\WorkCommands;

/**
 * Finds the --timeout of the worker that calls pop(). Laravel does not pass it on, and a package may have replaced the
 * worker's class, so it is read from the call stack.
 *
 * @internal
 */
final class WorkerTimeout
{
    /** Null if no worker's loop asks, but a job or other code. 0 is no limit. */
    public static function ofCaller(): ?int
    {
        foreach (debug_backtrace() as $frame) {
            $arguments = ($frame['object'] ?? null) instanceof LaravelWorker ? $frame['args'] ?? [] : [];
            $options = $arguments[2] ?? null;
            if ($options instanceof WorkerOptions) {
                $isLoop = in_array($frame['function'], ['daemon', 'runNextJob'], true);

                return $isLoop ? WorkCommands::timeoutOfListener() ?? (int) $options->timeout : null;
            }
        }

        return null;
    }
}
