<?php

declare(strict_types=1);

namespace Pogod\Remote;

use Closure;
use Pogod\Answers\Clock;
use Pogod\Attempts\Delivery;
use Pogod\Attempts\Outcome;
use Pogod\Attempts\WaitingSource;
use Pogod\Http\Api;
use Pogod\Http\Interrupted;
use ValueError;

/**
 * Takes jobs for a worker that asks one queue at a time, the most urgent first, and begins again after each job.
 *
 * It asks a node for all of those queues at once, and keeps the job until the worker comes to its queue.
 *
 * @internal
 */
final class Poller implements WaitingSource
{
    /** The limit of a poll. */
    public const LONGEST_WAIT = 20.0;

    /** Seconds after which a job that this worker cannot run is offered again. */
    private const REFUSED_FOR = 10.0;

    /** @var array<int, array<string, self>> by process id, and by the identity of their settings */
    private static array $all = [];

    /** Null outside a worker's loop, where nobody would come for a next job. */
    private ?Loop $loop = null;

    private ?NextJob $next = null;

    /** The name or pattern under which the worker asks for that job. */
    private string $nextAs = '';

    private EmptyQueues $empty;

    /** When the last outcome was sent, until the worker is back. */
    private ?float $settledAt = null;

    /** After its last job, the worker came straight back. One that rests would only hold jobs up. */
    private bool $isPrompt = false;

    /** The last job has come without a poll. */
    private bool $hasBacklog = false;

    private float $takenAt = -INF;

    /** The last outcome has asked for no job, because that is to come from the tray. */
    private bool $opensTray = false;

    private ?Closure $givesUp = null;

    private readonly int|false $pid;

    private function __construct(public readonly Cluster $cluster, public readonly Renewal $renewal)
    {
        $this->pid = getmypid();
        $this->empty = new EmptyQueues();
    }

    public static function of(Api $api): self
    {
        return self::$all[(int) getmypid()][$api->identity()] ??= new self(
            new Cluster($api->copy()),
            new Renewal($api),
        );
    }

    /** @return array<string, self> those of this process */
    public static function all(): array
    {
        return self::$all[(int) getmypid()] ?? [];
    }

    public function enter(Loop $loop): void
    {
        $this->loop = $loop;
        Pulse::$loop = $loop;
    }

    public function leave(): void
    {
        $this->loop = null;
        Pulse::$loop = null;
        $this->giveBack();
    }

    /**
     * @param float|null $timeout for a job without its own, in place of its queue's
     *
     * @throws PollFailed|ValueError
     */
    public function take(string $queue, ?float $timeout = null): ?Delivery
    {
        $this->finishEarlierWork();

        while (!$this->stops() && $this->hasJobOf($queue)) {
            $job = $this->next;
            $this->next = null;
            // @mago-expect analysis:possible-method-access-on-null hasJobOf() has set it
            $delivery = $job->begin($timeout);
            if ($delivery !== null && self::mayRun($delivery)) {
                $this->takenAt = Clock::now();

                return $delivery;
            }
            OpenAttempts::tidyUp();
        }

        return null;
    }

    /**
     * It keeps the job's offer for take().
     *
     * @throws PollFailed|ValueError
     */
    public function await(array $queues, float $seconds): bool
    {
        $this->finishEarlierWork();
        if ($this->next !== null && in_array($this->nextAs, $queues, true)) {
            return true;
        }
        $this->passOver();

        $longest = count($queues) > self::MOST_QUEUES ? self::WAIT_FOR_SOME : self::LONGEST_WAIT;
        $this->poll($queues, min($seconds, $longest));

        return true;
    }

    /** @param Closure(): bool $givesUp says that the worker was told to end, so no outcome may hold it for ever */
    public function giveUpWhen(Closure $givesUp): void
    {
        $this->givesUp = $givesUp;
    }

    /** It is also true within a signal handler, where PHP would not hear that it is to end. */
    public function givesUp(): bool
    {
        return ($this->givesUp !== null && ($this->givesUp)()) || Alarm::isInSignalHandler();
    }

    /**
     * Is for a worker that does not go straight on to its next job.
     *
     * @param float|null $patience see Lease
     */
    public function giveBack(?float $patience = null): void
    {
        $job = $this->next;
        $this->next = null;
        $this->empty = new EmptyQueues();
        $this->isPrompt = false;
        $this->opensTray = false;

        if ($this->pid === getmypid()) {
            Tray::ofProcess()?->close();
            $job?->giveBack($patience);
        }
        $this->settledAt = null;
    }

    /** Notes that an outcome is about to be sent. Null: that is not to ask for a job. */
    public function wish(Outcome $outcome, RemoteLease $lease): ?NextJobRequest
    {
        $this->settledAt = Clock::now();
        $goesOn = $this->isPrompt && $this->next === null && !$this->stops() && $this->pid === getmypid();
        $isFree = $goesOn && $outcome->isLast && OpenAttempts::haveAllEnded();

        $this->opensTray = $isFree && $this->hasBacklog && $this->loop?->hasOtherWork === false
            && Tray::ofProcess()?->suits($this->settledAt - $this->takenAt);

        return $goesOn && !$this->opensTray ? $this->loop?->wish($isFree && $lease->mayComeWithAck()) : null;
    }

    /** @param array<string, mixed> $delivery see Loop */
    public function mayHold(array $delivery): bool
    {
        return $this->loop?->mayHold($delivery) ?? false;
    }

    /**
     * Keeps the job that has come with the answer to an outcome. One that it may not hold goes back, for an offer.
     *
     * @param array<string, mixed> $said
     */
    public function keepFrom(array $said, NextJobRequest $wish): void
    {
        $this->hasBacklog = isset($said['delivery']) || isset($said['offer']);
        if (isset($said['delivery'])) {
            $job = new AcceptedJob($this, $said['delivery'], $wish->madeAt);
            $job->lease->mayComeWithAck() ? $this->keep($job, $wish->queues) : $job->giveBack(null);
        } elseif (isset($said['offer'])) {
            $this->keep(new Offer($this, $said['offer']), $wish->queues);
        }
    }

    /** A job whose lease would end beneath it goes back, without an attempt. */
    private static function mayRun(Delivery $delivery): bool
    {
        $lease = $delivery->attempt->lease;
        if (!$lease instanceof RemoteLease || $lease->beginRenewal()) {
            return true;
        }

        error_log("pogod: this worker refuses job $delivery->job of queue $delivery->queue. That has no time-out, and "
            . 'this PHP cannot start the process that renews its lease. Allow proc_open() and proc_get_status(), run '
            . 'the worker directly under "pogod work", or give the job a time-out.');
        $delivery->attempt->end(Outcome::postpone(self::REFUSED_FOR));

        return false;
    }

    private function finishEarlierWork(): void
    {
        Shutdown::watch();
        OpenAttempts::tidyUp();

        if ($this->settledAt !== null) {
            $this->isPrompt = Clock::now() - $this->settledAt < NextJob::OLD_AFTER;
            $this->settledAt = null;
        }
        if ($this->next?->isOld() || $this->stops()) {
            $this->giveBack();
        }
    }

    private function passOver(): void
    {
        if ($this->next !== null) {
            $this->giveBack();
        }
    }

    /** Whether the next job is from this queue. It asks a node unless it knows. */
    private function hasJobOf(string $queue): bool
    {
        $wereEmpty = $this->empty->pass($queue);
        if ($this->keepsJobOf($queue)) {
            return true;
        }
        if ($wereEmpty !== [] && $this->empty->isFresh()) {
            return false;
        }

        if ($wereEmpty === []) { // the worker has left out the next job's queue, if there is such a job
            $this->passOver();
        }
        $this->poll($wereEmpty ?: $this->loop?->queuesFrom($queue) ?? [$queue], 0.0);
        $this->empty->pass($queue);

        return $this->keepsJobOf($queue);
    }

    private function keepsJobOf(string $queue): bool
    {
        return $this->next !== null && $this->nextAs === $queue;
    }

    /** @param list<string> $queues */
    private function poll(array $queues, float $wait): void
    {
        $this->hasBacklog = $this->takeFromTray($queues);
        if ($this->hasBacklog) {
            return;
        }

        $queues = array_slice($queues, 0, self::MOST_QUEUES);
        try {
            $offer = $this->stops() ? null : $this->cluster->poll($queues, $wait, $this->stops(...));
            $doubt = $offer === null && $this->next === null && $wait <= 0 ? $this->cluster->secondsOfDoubt() : 0.0;
            if ($doubt > 0 && !$this->stops() && ($this->loop?->awaitsLostOffer() ?? true)) {
                $offer = $this->cluster->poll($queues, $doubt, $this->stops(...));
            }
        } catch (Interrupted) {
            $offer = null; // the worker is to see to its signal first
        } catch (PollFailed | ValueError $e) {
            $this->giveBack();

            throw $e;
        }

        if ($offer === null) {
            $this->empty = new EmptyQueues($queues);
        } else {
            $this->keep(new Offer($this, $offer), $queues);
        }
    }

    /**
     * A tray serves only the loop's own list of queues, and a worker that has settled all its jobs.
     *
     * @param list<string> $queues
     */
    private function takeFromTray(array $queues): bool
    {
        $opens = $this->opensTray;
        $this->opensTray = false;
        $tray = Tray::ofProcess();
        $loop = $this->loop;
        if ($tray === null || $loop === null) {
            return false;
        }
        if ($queues !== $loop->queues || $this->next !== null || !OpenAttempts::areAllSettled()) {
            return false;
        }

        if ($opens && !$tray->isOpen()) {
            $tray->open($loop->wish(mayAccept: true));
        }
        $message = $tray->take();
        if ($message !== null) {
            $this->keep(new TrayJob($this, $tray, $message), $queues);
        }

        return $message !== null;
    }

    /** @param list<string> $asked */
    private function keep(NextJob $job, array $asked): void
    {
        $former = $this->next;
        $this->next = $job;
        $this->nextAs = QueueList::entryFor($job->queue, $asked);
        $this->empty = EmptyQueues::before($this->nextAs, $asked);
        $former?->giveBack(null);
    }

    private function stops(): bool
    {
        return $this->loop?->stops() ?? false;
    }
}
