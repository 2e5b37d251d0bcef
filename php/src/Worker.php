<?php

declare(strict_types=1);

namespace Pogod;

use Pogod\Answers\Code;
use Pogod\Attempts\Delivery;
use Pogod\Attempts\Outcome;
use Pogod\Node\Gateway;
use Pogod\Remote\PlainWorker;
use Pogod\Settings\InvalidSettings;
use Pogod\Settings\Setting;
use Pogod\Steps\Suspended;
use Throwable;

/** The loop of a worker script. */
final class Worker
{
    /**
     * Gives jobs to the handler until the node tells the script to end: when it leaves, when its code is replaced, or
     * after the worker's max_jobs.
     *
     * A handler that returns has done its job, which is acked. One that throws has not: the exception goes on out
     * of run(), for the node to keep its class, message, file and line as the job's reason, and to release the job
     * with its queue's back-off, or fail it after max_attempts. The script ends by that and is started again at
     * once, with nothing left of what went wrong. Do not catch the exception around run().
     *
     * A handler may settle its job itself, with `$job->release()` or `$job->fail()`; the ack after it changes nothing
     * then. To try later without spending an attempt: `return $job->postpone(30);`
     *
     * A handler that sleeps or waits leaves by the exception Suspended, which ends only that attempt. A step whose
     * result can never be kept fails its job at once.
     *
     * In a worker with `work_ahead`, the next job does not wait until the ack is on disk.
     *
     * Wherever Client uses HTTP, the script is a remote worker, with the same nodes. It returns after SIGTERM,
     * SIGINT or SIGQUIT, once its job has ended, and sits out any outage. Nobody would start it again, so an exception
     * is logged and releases the job, and the script goes on. At the job's time-out an Error is thrown within the
     * handler. If that has not ended 5 seconds later, the script exits with 1. Signals and time-outs need pcntl.
     * Without it, "pogod work" lets the job finish at a stop, and kills the script 10 seconds after a time-out.
     *
     * @param callable(Job): mixed     $handler what it returns is not used
     * @param list<string>|string|null $queues  of a remote worker, the most urgent first, such as "high,low". Without
     *                                          them POGOD_QUEUES counts, and then "default".
     *
     * @throws \RuntimeException if a remote worker's URL, token or setting is wrong
     * @throws \ValueError       for a queue that cannot exist
     */
    public static function run(callable $handler, array|string|null $queues = null): void
    {
        if (!class_exists(Gateway::class)) { // a script may have required this file without an autoloader
            require_once __DIR__ . '/autoload.php';
        }

        $node = (new Client())->node();
        if ($node->isRemote) {
            InvalidSettings::throwIfAny([Setting::mistake()]);
            (new PlainWorker($node->poller(), $queues, self::attemptRemote(...)))->run($handler);

            return;
        }

        $one = static function (string $message) use ($handler): void {
            self::attempt($handler, Job::fromMessage($message));
        };
        while (frankenphp_handle_request($one)) {
        }
    }

    private static function attemptRemote(callable $handler, Delivery $taken): void
    {
        // @mago-expect analysis:possibly-null-argument a remote delivery has an id
        $job = new Job($taken->id, $taken->queue, $taken->payload, $taken->attempts, $taken->job, $taken->group);
        self::attempt($handler, $job);
    }

    private static function attempt(callable $handler, Job $job): void
    {
        try {
            $handler($job);
        } catch (Suspended $e) {
            if ($e->isLost) {
                trigger_error("job {$job->job} of queue {$job->queue} stops at {$e->getMessage()}", E_USER_WARNING);
            }

            return;
        } catch (Throwable $e) {
            $job->attempt()->report()->flush();
            $job->steps()->noteFailure($e);
            if ($job->steps()->forbidsRetry($e)) {
                $job->fail($e::class . ": {$e->getMessage()} in {$e->getFile()}:{$e->getLine()}");
            }

            throw $e;
        }
        if ($job->isPostponed()) { // even if the node has refused that, the job is not done
            return;
        }

        $code = $job->attempt()->end(Outcome::done())->code;
        if ($code !== Code::ACCEPTED && $code !== Code::FAILED) { // failed: it was settled, or its time was up
            $name = "job {$job->job} of queue {$job->queue}";
            trigger_error("$name was done, but its ack was answered {$code}: it will run again", E_USER_WARNING);
        }
    }
}
