<?php

declare(strict_types=1);

namespace Pogod\Symfony\Messenger;

use Pogod\Client;
use Pogod\Node\Code;
use Pogod\Node\Extension;
use Pogod\Node\Lease;
use Pogod\Node\Script;
use Pogod\Remote\PollFailed;
use Pogod\Symfony\Lock\Folder;
use Pogod\Symfony\Remote\Polling;
use Psr\Log\LoggerInterface;
use Symfony\Component\Messenger\Exception\TransportException;
use ValueError;

/**
 * Brings jobs to the transports of this process. The node offers a worker script its next job, keeps its time, and
 * knows of its crash. Any other script reserves jobs itself, or polls for them if it lacks the extension.
 *
 * @internal
 */
final class Deliveries
{
    /** Seconds for which a message waits in a batch while others keep the worker busy. */
    private const LONGEST_IN_BATCH = 30.0;

    /** Seconds from the end of a limiter's wait to the handler. The worker asks the limiter once more in them. */
    private const AFTER_WAIT = 10.0;

    /** @var list<string> the queues of the [[worker]], if this is its script */
    public array $offered = [];

    /** It is set while messenger:consume runs as a remote worker. */
    public ?Polling $polling = null;

    /** The delivery that was taken last, until it is settled or kept for a batch. */
    private ?string $running = null;

    /** @var array<string, array{queue: string, flushAt: float}> by unsettled delivery, until its batch is flushed */
    private array $held = [];

    private bool $limited = false;

    /** @var array<string, true>|null not null: each queue gives nothing once, so Messenger flushes its batches */
    private ?array $flushing = null;

    public function __construct(private readonly Client $client, private readonly LoggerInterface $logger)
    {
    }

    public static function needExtension(): void
    {
        if (!Extension::has('worker_keep')) {
            throw new TransportException(Extension::isLoaded()
                ? 'The package pogod/pogod is newer than pogod: upgrade pogod, and restart it.'
                : 'This script is for a [[worker]] of pogod.toml. Elsewhere, run "bin/console messenger:consume".');
        }
    }

    /** @return array<string, mixed>|null a job that is ready now, as pogo_queue_reserve has it */
    public function take(Settings $from): ?array
    {
        [$queue, $now] = [$from->queue, hrtime(true) / 1e9];
        if ($this->held && min(array_column($this->held, 'flushAt')) <= $now) {
            [$this->held, $this->flushing] = [[], []];
        }
        if ($this->flushing !== null && !isset($this->flushing[$queue])) {
            $this->flushing[$queue] = true;

            return null;
        }

        $job = in_array($queue, $this->offered, true) ? $this->startOffer($queue) : $this->reserve($queue);
        if ($job !== null) {
            [$this->running, $this->flushing] = [$job['id'], null];
            // It may be what has crashed its last batch. If it ends its next one, it takes fewer others with it.
            $timeout = $job['timeout'] ?? $from->timeout ?? INF;
            $patience = isset($job['unfinished']) ? 0 : min(self::LONGEST_IN_BATCH, $timeout / 3);
            $this->held[$job['id']] = ['queue' => $queue, 'flushAt' => hrtime(true) / 1e9 + $patience];
        }

        return $job;
    }

    /** In a worker script: sleeps until a job is offered. False: the script is to end. */
    public function await(float $seconds): bool
    {
        $this->keepRunning();
        $this->running = null;

        return Script::awaitOffer($seconds);
    }

    /** Keeps the running delivery, and those in a batch, from timing out while the worker waits for a limiter. */
    public function allowWait(float $seconds): void
    {
        $this->limited = true;
        $this->touchAll((int) ceil(Folder::seconds($seconds + self::AFTER_WAIT)));
    }

    /** After such a wait, the handlers get their whole time-out. */
    public function onReceived(): void
    {
        if ($this->limited) {
            $this->limited = false;
            $this->touchAll(0);
        }
    }

    /** Notes the answer to a call that settles. A worker goes on after any: the node repeats the call, or the job. */
    public function settled(string $id, int $code): void
    {
        unset($this->held[$id]);
        if ($id === $this->running) {
            $this->running = null;
        }
        if ($code !== Code::ACCEPTED) {
            $this->logger->error(
                'pogod answered {code} for delivery {id}: it has timed out, was deleted, or the cluster does not '
                . 'answer. The message may be handled again.',
                ['code' => $code, 'id' => $id],
            );
        }
    }

    private function touchAll(int $seconds): void
    {
        foreach ($this->held as $id => ['queue' => $queue]) {
            (new Lease($queue, $id))->touch($seconds);
        }
    }

    /** @return array<string, mixed>|null */
    private function reserve(string $queue): ?array
    {
        try {
            if (!Extension::isLoaded()) {
                return $this->poll($queue);
            }
            self::needExtension();

            return Lease::reserve($queue);
        } catch (ValueError $e) {
            throw new TransportException($e->getMessage(), Code::UNKNOWN_QUEUE, $e);
        } catch (PollFailed $e) {
            throw new TransportException($e->getMessage(), $e->getCode(), $e);
        }
    }

    /** @return array<string, mixed>|null */
    private function poll(string $queue): ?array
    {
        if (!$this->polling?->covers($queue)) {
            return $this->client->node()->poller()->take($queue);
        }

        // Messenger flushes its batches after an empty round, so they would wait as long as the poll.
        return $this->polling->take($queue, atMost: $this->held === [] ? INF : 0.0);
    }

    /** @return array<string, mixed>|null */
    private function startOffer(string $queue): ?array
    {
        if (!$this->keepRunning()) {
            return null;
        }

        $job = Script::offer();
        if (!$job || $job['queue'] !== $queue) { // the offer stays, for the transport of its queue
            return null;
        }
        Script::start();

        return $job;
    }

    /** An unsettled job is in a batch. False: the script may hold no more. */
    private function keepRunning(): bool
    {
        if ($this->running !== null && Script::keep()) {
            $this->running = null;
        }

        return $this->running === null;
    }
}
