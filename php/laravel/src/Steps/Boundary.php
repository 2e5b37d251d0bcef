<?php

declare(strict_types=1);

namespace Pogod\Laravel\Steps;

use Closure;
use Illuminate\Bus\Dispatcher;
use Pogod\Laravel\Queue\PogodJob;
use Throwable;

/**
 * Catches the exception by which a job leaves handle() to sleep or wait. It is the last pipe of the bus, so to all
 * middleware the job has returned, and is released.
 *
 * @internal
 */
final class Boundary
{
    /** Puts a pipe last, in place of any other of its class. Laravel can only replace all pipes. */
    public static function addToBus(object $pipe): void
    {
        $bus = app(Dispatcher::class);
        if (!$bus instanceof Dispatcher) {
            return; // middleware then sees the exception, and PogodJob catches it
        }

        $others = array_filter((fn () => $this->pipes)->call($bus), fn (mixed $other) => !$other instanceof $pipe);
        $bus->pipeThrough([...$others, $pipe]);
    }

    public function handle(object $command, Closure $next): mixed
    {
        try {
            return $next($command);
        } catch (Throwable $e) {
            $job = $command->job ?? null;

            return $job instanceof PogodJob && $job->attempt()?->absorbs($e) ? null : throw $e;
        }
    }
}
