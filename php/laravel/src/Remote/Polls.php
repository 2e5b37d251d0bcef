<?php

declare(strict_types=1);

namespace Pogod\Laravel\Remote;

use Closure;
use Illuminate\Queue\Worker;
use Pogod\Attempts\Delivery;
use Pogod\Attempts\Source;
use Pogod\Laravel\Node;
use Pogod\Laravel\Payload\Options;
use Pogod\Laravel\PogodException;
use Pogod\Laravel\Settings\OutboxSettings;
use Pogod\Remote\Poller;
use Pogod\Remote\PollFailed;
use Throwable;
use ValueError;

/**
 * The source of a queue connection in a PHP without pogo.so.
 *
 * @internal
 */
final class Polls implements Source
{
    /** A worker sweeps the outbox between its polls, so these must be shorter. */
    private const LONGEST_WITH_OUTBOX = 3.0;

    private readonly ?float $blockFor;

    /** The seconds for a job without $timeout. Null outside a round: its queue says. */
    private ?float $timeout = null;

    /** @var list<string> the queues that have had no job in the last round */
    private array $empty = [];

    private bool $hasReachedNode = false;
    private ?Throwable $wrongSetting = null;

    /** @param float|null $blockFor the connection's block_for. As with Redis, 0 is as long as possible. */
    public function __construct(?float $blockFor)
    {
        $this->blockFor = $blockFor === null || $blockFor > 0 ? $blockFor : Poller::LONGEST_WAIT;
    }

    /**
     * Lets a worker ask for its queues in turn. None of these polls waits: the worker calls await() for that.
     *
     * @param float $timeout the seconds for a job without $timeout
     */
    public function beginRound(float $timeout): void
    {
        $this->empty = [];
        $this->timeout = $timeout;
    }

    /** False: no round was open. */
    public function endRound(): bool
    {
        $wasOpen = $this->timeout !== null;
        $this->timeout = null;

        return $wasOpen;
    }

    public function take(string $queue): ?Delivery
    {
        // Another worker than ours shows only in this way that its round was empty.
        if ($this->timeout === null && in_array($queue, $this->empty, true)) {
            $this->await(0.0);
            $this->empty = [];
        }

        // With "no limit" in its accept, a worker that cannot renew the lease refuses the job.
        $timeout = $this->timeout ?? (WorkCommands::timeoutOfWorker() === 0 ? Options::YEAR : null);
        $delivery = $this->poll(static fn (Poller $poller): ?Delivery => $poller->take($queue, $timeout));
        $this->empty = $delivery === null ? [...$this->empty, $queue] : [];

        return $delivery;
    }

    /** Waits for an offer in place of a worker's sleep. False: the last round has given it no queue to wait for. */
    public function await(float $sleep): bool
    {
        $queues = array_values(array_unique($this->empty));
        $seconds = $this->secondsToWait($sleep);
        if ($queues === [] || $seconds <= 0) {
            return false;
        }

        $this->poll(static fn (Poller $poller) => $poller->await($queues, $seconds));

        return true;
    }

    /** Whether a poll has thrown this, and would do so for ever. */
    public function isWrongSetting(Throwable $e): bool
    {
        return $e === $this->wrongSetting;
    }

    /** That may be a package's worker, which begins no rounds. */
    private static function workerQuits(): bool
    {
        return app()->resolved('queue.worker') && (app('queue.worker')->shouldQuit ?? false);
    }

    /** Only our own worker ends at a wrong setting. */
    private static function quitOtherWorker(): void
    {
        $worker = app()->resolved('queue.worker') ? app('queue.worker') : null;
        if ($worker instanceof Worker && !$worker instanceof RemoteWorker) {
            $worker->shouldQuit = true;
        }
    }

    private function secondsToWait(float $default): float
    {
        return min($this->blockFor ?? $default, OutboxSettings::areConfigured() ? self::LONGEST_WITH_OUTBOX : INF);
    }

    /** @param Closure(Poller): mixed $call */
    private function poll(Closure $call): mixed
    {
        $poller = Node::gateway()->poller();
        $poller->giveUpWhen(self::workerQuits(...));
        try {
            $result = $call($poller);
        } catch (ValueError $e) {
            $this->wrongSetting = $e;

            throw $e;
        } catch (PollFailed $e) {
            // @mago-expect analysis:possibly-invalid-argument pogod's exceptions have numbers as codes
            $failure = new PogodException($e->getMessage(), $e->getCode(), $e);
            $this->empty = [];

            // Once a node has answered, such a refusal may also come from a proxy that has lost its nodes.
            $this->wrongSetting = $e->isPermanent && !$this->hasReachedNode ? $failure : null;
            if ($poller->cluster->staysShutOut()) {
                $this->wrongSetting = $failure;
                self::quitOtherWorker();
            }

            throw $failure;
        }
        $this->hasReachedNode = true;

        return $result;
    }
}
