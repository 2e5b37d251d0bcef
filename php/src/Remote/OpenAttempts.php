<?php

declare(strict_types=1);

namespace Pogod\Remote;

use Pogod\Answers\Answer;
use Pogod\Answers\Clock;
use Pogod\Attempts\Attempt;
use Pogod\Attempts\Outcome;
use Pogod\Http\Api;
use Pogod\Native\NativeLease;

/**
 * The remote attempts of this process. It does for them what a node does when a handler or a script ends.
 *
 * @internal
 */
final class OpenAttempts
{
    /** Seconds for which a process that ends waits for a node. */
    private const PATIENCE_AT_END = 10.0;

    /** How an exit or a fatal error releases a job. */
    public static string $causeAtExit = 'abandoned';

    /** @var array<int, array<string, Attempt>> by process id, so that a forked child ends none of its parent's */
    private static array $open = [];

    /** That of the handler which runs. It may have ended already. */
    private static ?RemoteLease $running = null;

    public static function begin(RemoteLease $lease): Attempt
    {
        self::$running = $lease;
        Pulse::note(isBusy: true);

        return self::add($lease);
    }

    /** Is begin() for a job that gets no handler. */
    public static function add(RemoteLease $lease): Attempt
    {
        return self::$open[(int) getmypid()]["$lease->queue $lease->id"] = new Attempt($lease);
    }

    /** False while another handler is still to come, as for the rest of a batch. */
    public static function haveAllEnded(): bool
    {
        return array_filter(self::own(), static fn (Attempt $attempt): bool => !$attempt->hasEnded()) === [];
    }

    /** After tidyUp(): a node has taken the outcome of each, and none has a lock left. */
    public static function areAllSettled(): bool
    {
        return self::own() === [];
    }

    /**
     * For a delivery that the application names by its id. Unless this process has polled, it is a native one.
     *
     * @param bool $mayBeRemote false if the caller knows that it came through pogo.so
     */
    public static function find(string $queue, string $id, bool $mayBeRemote = true): Attempt
    {
        $known = array_column(self::$open, "$queue $id");
        $poller = $mayBeRemote ? current(Poller::all()) : false;
        $message = ['queue' => $queue, 'id' => $id, 'job' => '', 'timeout' => 0];

        return $known[0] ?? new Attempt($poller ? new RemoteLease($poller, $message) : new NativeLease($queue, $id));
    }

    /** The lease of the handler that runs, if it came from those nodes. */
    public static function runningAt(Api $api): ?RemoteLease
    {
        $running = self::running();

        return $running !== null && $running->cluster->destination === $api->destination() ? $running : null;
    }

    /** Sets the seconds for which the running job waits after abandon(), in place of the node's back-off. */
    public static function setBackoff(int $seconds): void
    {
        $lease = self::running();
        if ($lease !== null) {
            $lease->backoff = $seconds;
        }
    }

    /** Frees the tied locks of the handler that has run. */
    public static function endHandler(): void
    {
        self::running()?->locks->free();
        self::$running = null;
        Pulse::note(isBusy: !self::haveAllEnded());
    }

    /** Before a poll: ends the handlers that have given their verdicts. */
    public static function tidyUp(): void
    {
        self::$running = null;
        foreach (self::own() as $key => $attempt) {
            /** @var RemoteLease $lease */
            $lease = $attempt->lease;
            if (!$attempt->hasEnded() && !$lease->hasRunOut()) {
                self::$running = $lease;
                continue;
            }

            if ($attempt->owed()) { // as after a signal handler has thrown in the middle of the report
                self::finish($attempt, 'abandoned', 'its outcome was refused', null);
            }
            if ($lease->locks->free() && !$attempt->owed()) {
                unset(self::$open[(int) getmypid()][$key]);
            }
        }
        Pulse::note(isBusy: self::$running !== null);
    }

    /**
     * Gives back all that this process holds. A signal handler may call it.
     *
     * @param 'abandoned'|'crashed'|'timed_out'|'error' $cause
     */
    public static function abandon(string $cause = 'abandoned', string $reason = ''): void
    {
        self::$running = null;
        Alarm::suspendDuring(static function () use ($cause, $reason): void {
            $until = Clock::now() + self::PATIENCE_AT_END;
            foreach (self::own() as $attempt) {
                /** @var RemoteLease $lease */
                $lease = $attempt->lease;
                $lease->locks->free();
                self::finish($attempt, $cause, $reason, max(0.0, $until - Clock::now()));
                if ($attempt->owed()) {
                    error_log("pogod: no node has taken the outcome of delivery $lease->id of queue "
                        . "$lease->queue. Unsettled jobs of this worker run again after their time-outs.");

                    return;
                }
            }

            self::giveBackNext(max(0.0, $until - Clock::now()));
        });
    }

    /** Call it before work between two jobs that may take long. */
    public static function giveBackNext(?float $patience = null): void
    {
        foreach (Poller::all() as $poller) {
            $poller->giveBack($patience);
        }
    }

    /** Sends the outcome that is owed, or else releases the job. */
    private static function finish(Attempt $attempt, string $cause, string $reason, ?float $patience): void
    {
        if ($attempt->owed()) {
            // owed() was tested, and add() takes only a RemoteLease.
            // @mago-expect analysis:possibly-null-argument,non-existent-property,possibly-null-property-access
            $answer = Answer::to(static fn (): Answer => $attempt->end($attempt->owed(), $patience));
            $reason = $answer->message ?: $reason;
        }

        if (!$attempt->hasEnded()) {
            $backoff = $attempt->lease->backoff;
            // A node takes no cause beside a delay.
            $release = $backoff > 0 ? Outcome::release($backoff, $reason) : Outcome::abandon($reason, $cause);
            $attempt->end($release, $patience);
        }
    }

    private static function running(): ?RemoteLease
    {
        $running = self::$running;

        return $running !== null && isset(self::own()["$running->queue $running->id"]) ? $running : null;
    }

    /** @return array<string, Attempt> */
    private static function own(): array
    {
        return self::$open[(int) getmypid()] ?? [];
    }
}
