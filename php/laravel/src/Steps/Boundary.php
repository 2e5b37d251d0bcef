<?php

declare(strict_types=1);

namespace Pogod\Laravel\Steps;

use Closure;
use Illuminate\Bus\Dispatcher;
use Pogod\Laravel\Databases;
use Pogod\Laravel\Queue\JobHandler;
use Pogod\Laravel\Queue\PogodJob;
use Throwable;

/**
 * Catches the exception by which a job leaves handle() to sleep or wait. It is the last pipe of the bus, so to all
 * middleware the job has returned, and is released.
 *
 * It also ends the transactions that handle() leaves open. Middleware may free a lock in the database next.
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

        // @mago-expect analysis:non-existent-property call() binds the closure to another object
        $others = array_filter((fn () => $this->pipes)->call($bus), fn (mixed $other) => !$other instanceof $pipe);
        $bus->pipeThrough([...$others, $pipe]);
    }

    public function handle(object $command, Closure $next): mixed
    {
        $job = $command->job ?? null;
        if (!$job instanceof PogodJob) {
            return $next($command);
        }

        $transactions = Databases::watch();
        try {
            return $next($command);
        } catch (Throwable $e) {
            $handler = $job->getResolvedJob();
            if ($handler instanceof JobHandler) {
                $handler->hasThrown = true;
            }
            $job->attempt()?->failIfHopeless($e); // before any middleware can release the job

            return $job->attempt()?->absorbs($e) ? null : throw $e;
        } finally {
            Databases::rollBackAfter($job, $transactions);
            $job->transactions()?->failIfDue(); // middleware may have chosen a tenant for it
        }
    }
}
