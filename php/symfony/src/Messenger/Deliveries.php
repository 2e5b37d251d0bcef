<?php

declare(strict_types=1);

namespace Pogod\Symfony\Messenger;

use Closure;
use Pogod\Answers\Clock;
use Pogod\Answers\Code;
use Pogod\Answers\Limits;
use Pogod\Attempts\Attempt;
use Pogod\Attempts\Delivery;
use Pogod\Attempts\Source;
use Pogod\Attempts\WaitingSource;
use Pogod\Client;
use Pogod\Native\HostedSource;
use Pogod\Native\ReservingSource;
use Pogod\Remote\PollFailed;
use Psr\Log\LoggerInterface;
use Symfony\Component\Messenger\Envelope;
use Symfony\Component\Messenger\Exception\TransportException;
use ValueError;
use WeakMap;

/**
 * Brings jobs to the transports of this process, and sees to it that none waits in a batch for too long.
 *
 * @internal
 */
final class Deliveries
{
    /** Seconds for which a message waits in a batch while others keep the worker busy. */
    private const LONGEST_IN_BATCH = 30.0;

    /** Seconds from the end of a limiter's wait to the handler. The worker asks the limiter once more in them. */
    private const AFTER_WAIT = 10.0;

    /** @var array<string, Source> of the worker's own queues */
    private array $sources = [];

    /** @var array<string, array{attempt: Attempt, flushAt: float}> by unsettled job, until its batch is flushed */
    private array $held = [];

    /** @var WeakMap<Attempt, SentOn> */
    private readonly WeakMap $sentOn;

    private ?Closure $beforeFlush = null;
    private bool $limited = false;

    /** @var array<string, true>|null not null: each queue gives nothing once, so Messenger flushes its batches */
    private ?array $flushing = null;

    public function __construct(public readonly Client $client, private readonly LoggerInterface $logger)
    {
        $this->sentOn = new WeakMap();
    }

    /**
     * @param list<string>           $queues
     * @param (Closure(): void)|null $beforeFlush is called in a round that asks no source
     */
    public function takeFrom(?Source $source, array $queues = [], ?Closure $beforeFlush = null): void
    {
        // @mago-expect analysis:invalid-property-assignment-value without a source, there are no queues
        $this->sources = array_fill_keys($queues, $source);
        $this->beforeFlush = $beforeFlush;
    }

    /** Whether this is the script of a [[worker]]. */
    public function isHosted(): bool
    {
        return current($this->sources) instanceof HostedSource;
    }

    /**
     * For the queues without a source.
     *
     * @param mixed $workAhead see ReservingSource
     */
    public function ownSource(mixed $workAhead = null): WaitingSource
    {
        $source = $this->client->node()->source($workAhead);
        if ($source instanceof ReservingSource) {
            Loop::checkExtension();
        }

        return $source;
    }

    public function take(Dsn $from): ?Delivery
    {
        if ($this->held && min(array_column($this->held, 'flushAt')) <= Clock::now()) {
            $this->held = [];
            $this->flushing = [];
        }
        if ($this->flushing !== null && !isset($this->flushing[$from->queue])) {
            $this->flushing[$from->queue] = true;
            $this->beforeFlush?->__invoke();

            return null;
        }

        $delivery = $this->ask($from->queue);
        if ($delivery !== null) {
            // It may be what has crashed its last batch. If it ends its next one, it takes fewer others with it.
            $timeout = $delivery->timeout ?? $from->timeout ?? INF;
            $patience = $delivery->unfinished ? 0 : min(self::LONGEST_IN_BATCH, $timeout / 3);
            $this->held[$delivery->job] = ['attempt' => $delivery->attempt, 'flushAt' => Clock::now() + $patience];
            $this->flushing = null;
        }

        return $delivery;
    }

    public function hasBatch(): bool
    {
        return $this->held !== [];
    }

    public function isFlushing(): bool
    {
        return $this->flushing !== null;
    }

    /** Keeps the running delivery, and those in a batch, from timing out while the worker waits for a limiter. */
    public function allowWait(float $seconds): void
    {
        $this->limited = true;
        $this->touchAll((int) ceil(Limits::seconds($seconds + self::AFTER_WAIT)));
    }

    /** After such a wait, the handlers get their whole time-out. */
    public function onReceived(): void
    {
        if ($this->limited) {
            $this->limited = false;
            $this->touchAll(0);
        }
    }

    public function sentOn(JobStamp $from): SentOn
    {
        // @mago-expect analysis:invalid-property-write this changes the WeakMap, not the property
        return $this->sentOn[$from->attempt] ??= new SentOn();
    }

    public function takeRetry(JobStamp $from): ?Envelope
    {
        return ($this->sentOn[$from->attempt] ?? null)?->takeRetry();
    }

    /** Notes the answer to an outcome. A worker goes on after any: the node repeats the call, or the job. */
    public function settled(string $job, int $code): void
    {
        unset($this->held[$job]);
        if ($code !== Code::ACCEPTED) {
            $this->logger->error(
                'pogod answered {code} for job {id}: it has timed out, was deleted, or the cluster does '
                . 'not answer. The message may be handled again.',
                ['code' => $code, 'id' => $job],
            );
        }
    }

    private function touchAll(int $seconds): void
    {
        foreach ($this->held as ['attempt' => $attempt]) {
            // @mago-expect analysis:possible-method-access-on-null a running job has a lease
            $attempt->lease->touch($seconds);
        }
    }

    private function ask(string $queue): ?Delivery
    {
        try {
            return ($this->sources[$queue] ?? $this->ownSource())->take($queue);
        } catch (ValueError $e) {
            throw new TransportException($e->getMessage(), Code::UNKNOWN_QUEUE, $e);
        } catch (PollFailed $e) {
            // @mago-expect analysis:possibly-invalid-argument pogod's exceptions have numbers as codes
            throw new TransportException($e->getMessage(), $e->getCode(), $e);
        }
    }
}
