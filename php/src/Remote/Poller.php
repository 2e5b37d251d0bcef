<?php

declare(strict_types=1);

namespace Pogod\Remote;

use Closure;
use Pogod\Attempts\Delivery;
use Pogod\Attempts\Outcome;
use Pogod\Attempts\Source;
use Pogod\Http\Api;
use Pogod\Http\Interrupted;
use Pogod\Node\Clock;
use Pogod\Node\Code;
use ValueError;

/**
 * Takes jobs for a worker that asks one queue at a time, the most urgent first, and begins again after each job.
 *
 * It learns the queues from those calls: a queue that is asked again begins a new round. Only the first call after an
 * empty round waits, and it waits for all queues. An offer for a later queue is kept until that queue is asked.
 *
 * @internal
 */
final class Poller implements Source
{
    /** The limits of a poll. */
    public const MOST_QUEUES = 64;
    public const LONGEST_WAIT = 20.0;

    /** Seconds from which an accept takes too much of a lease's grace. */
    private const SLOW_ACCEPT = 1.0;

    /** @var array<int, array<string, self>> by process id, and by the identity of their settings */
    private static array $all = [];

    /** @var list<string> the queues that were asked in this round */
    private array $round = [];

    /** @var list<string> those of the last round that had a job, up to that job's */
    private array $wanted = [];

    /** @var list<string> all queues, if the worker has named them */
    private array $expected = [];

    /** A signal has ended the wait of this round. */
    private bool $isInterrupted = false;

    private ?Offer $offer = null;

    private ?float $settledAt = null;

    /** After its last job, the worker came back in time for an offer. One that rests would only hold jobs up. */
    private bool $isPrompt = false;

    private ?Closure $stops = null;
    private ?Closure $givesUp = null;

    private readonly int|false $pid;

    private function __construct(public readonly Cluster $cluster)
    {
        $this->pid = getmypid();
    }

    public static function of(Api $api): self
    {
        return self::$all[(int) getmypid()][$api->identity()] ??= new self(new Cluster($api->copy()));
    }

    /** @return array<string, self> those of this process */
    public static function all(): array
    {
        return self::$all[(int) getmypid()] ?? [];
    }

    /**
     * @param float      $block   seconds to wait after an empty round; any signal ends the wait
     * @param float|null $timeout for a job without its own, in place of its queue's
     *
     * @throws PollFailed|ValueError
     */
    public function take(string $queue, float $block = 0.0, ?float $timeout = null): ?Delivery
    {
        $this->finishEarlierWork();

        $emptyRound = $this->enterRound($queue);
        if ($emptyRound !== [] || !$this->offer?->isAheadOf($queue)) {
            $this->decline();
        }

        $all = $queue === ($this->expected[0] ?? null) ? $this->expected : $emptyRound;
        try {
            if ($block > 0 && $this->offer === null && self::fitOnePoll($all)) {
                $this->offer = $this->poll($all, $block);
                if ($this->offer === null) {
                    return null;
                }
            }

            return $this->takeNow($queue, $timeout);
        } catch (PollFailed | ValueError $e) {
            $this->round = []; // the later queues were not asked, so it was no empty round

            throw $e;
        }
    }

    /**
     * Names all queues in their order, so that take() may wait without an empty round before it.
     *
     * @param list<string> $queues
     */
    public function expect(array $queues): void
    {
        $this->expected = array_values(array_unique($queues));
    }

    /**
     * Is the sleep between two rounds. A job or a signal ends it, and the offer is kept for take().
     *
     * @param list<string> $queues
     *
     * @throws PollFailed|ValueError
     */
    public function await(array $queues, float $seconds): void
    {
        $this->finishEarlierWork();
        $this->decline();
        $this->round = [];

        $queues = array_values(array_unique($queues));
        if (self::fitOnePoll($queues)) {
            $this->offer = $this->poll($queues, $seconds);
        } else {
            usleep((int) (min($seconds, 1.0) * 1e6));
        }
        $this->isInterrupted = false;
    }

    /** @param Closure(): bool $stops while it says so, the worker waits for no job and gets none */
    public function stopWhen(Closure $stops): void
    {
        $this->stops = $stops;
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

    /** Gives back the offer that is kept. If that fails, it goes back by itself. */
    public function decline(): void
    {
        $offer = $this->offer;
        $this->offer = null;
        if ($offer !== null && $this->pid === getmypid()) {
            $this->cluster->call($offer->path('decline'), [], patience: 0.0);
        }
    }

    /**
     * Makes a call that settles a delivery, and asks for the next offer with it.
     *
     * @param array<string, mixed> $members
     */
    public function settle(string $path, array $members): Reply
    {
        $queues = $this->wanted;
        $goesOn = $this->isPrompt && !$this->stops() && $this->pid === getmypid();
        if ($goesOn && $this->offer === null && $this->round === [] && self::fitOnePoll($queues)) {
            $members['next'] = ['worker' => WorkerName::get(), 'queues' => $queues];
        }

        $reply = $this->cluster->call($path, $members);
        $this->offer ??= Offer::in($reply->answer->fields, $queues);
        $this->settledAt = Clock::now();

        return $reply;
    }

    private function finishEarlierWork(): void
    {
        Shutdown::watch();
        if ($this->settledAt !== null) {
            $this->isPrompt = Clock::now() - $this->settledAt < Offer::OLD_AFTER;
            $this->settledAt = null;
        }

        OpenAttempts::tidyUp();
    }

    /** @return list<string> the queues of the empty round that has just ended, if one has */
    private function enterRound(string $queue): array
    {
        $place = array_search($queue, $this->round, true);
        if ($place === false) {
            $this->round[] = $queue;

            return [];
        }

        $ended = array_slice($this->round, $place);
        $this->round = [$queue];
        $this->isInterrupted = false;

        return $ended;
    }

    /** @param list<string> $queues */
    private function poll(array $queues, float $wait): ?Offer
    {
        $wait = min($wait, self::LONGEST_WAIT);
        try {
            return $this->stops() ? null : $this->cluster->poll($queues, $wait, $this->stops(...));
        } catch (Interrupted) {
            $this->isInterrupted = true;

            return null;
        }
    }

    private function takeNow(string $queue, ?float $timeout): ?Delivery
    {
        while (!$this->isInterrupted && !$this->stops()) {
            $offer = $this->offerOf($queue);
            if ($offer === null) {
                return null;
            }

            $delivery = $this->accept($offer, $timeout);
            if ($delivery !== null) {
                $this->wanted = $this->round;
                $this->round = [];

                return $delivery;
            }
        }
        $this->decline();

        return null;
    }

    private function offerOf(string $queue): ?Offer
    {
        $kept = $this->offer;
        if ($kept?->queue === $queue) {
            $this->offer = null;

            return $kept;
        }
        if ($kept?->isFresh()) {
            return null;
        }

        $offer = $this->poll([$queue], 0.0);
        if ($offer !== null) {
            $this->decline();
        }

        return $offer;
    }

    /** Null: the offer has gone. */
    private function accept(Offer $offer, ?float $timeout): ?Delivery
    {
        $members = ['worker' => WorkerName::get()] + ($timeout === null ? [] : ['timeout' => $timeout]);
        $call = fn (): Reply => $this->cluster->insist($offer->path('accept'), $members, expected: 'id');
        $start = Clock::now();
        $answer = Alarm::suspendDuring($call)->answer;
        if ($answer->says('not_held')) {
            return null;
        }
        if (!$answer->isAccepted()) {
            throw new PollFailed($answer->message, $answer->code);
        }
        $attempt = OpenAttempts::begin(new RemoteLease($this, $answer->fields));

        // The lease has run while the job was on its way.
        if (Clock::now() - $start > self::SLOW_ACCEPT && $attempt->lease->touch() !== Code::ACCEPTED) {
            $attempt->end(Outcome::postpone());

            return null;
        }

        return new Delivery($answer->fields, $attempt);
    }

    private function stops(): bool
    {
        return $this->stops !== null && ($this->stops)();
    }

    /** @param list<string> $queues */
    private static function fitOnePoll(array $queues): bool
    {
        return $queues !== [] && count($queues) <= self::MOST_QUEUES;
    }
}
