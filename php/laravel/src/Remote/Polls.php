<?php

declare(strict_types=1);

namespace Pogod\Laravel\Remote;

use Closure;
use Illuminate\Queue\Worker;
use Pogod\Attempts\Delivery;
use Pogod\Laravel\Node;
use Pogod\Laravel\Payload\Options;
use Pogod\Laravel\PogodException;
use Pogod\Laravel\Queue\Rounds;
use Pogod\Remote\Poller;
use Pogod\Remote\PollFailed;
use Throwable;
use ValueError;

/**
 * The source of a queue connection in a PHP without pogo.so.
 *
 * @internal
 */
final class Polls extends Rounds
{
    private bool $hasReachedNode = false;
    private ?Throwable $wrongSetting = null;

    /** Whether a poll has thrown this, and would do so for ever. */
    public function isWrongSetting(Throwable $e): bool
    {
        return $e === $this->wrongSetting;
    }

    protected function ask(string $queue): ?Delivery
    {
        // With "no limit" in its accept, a worker that cannot renew the lease refuses the job.
        $timeout = $this->timeout ?? (WorkCommands::timeoutOfWorker() === 0 ? Options::YEAR : null);

        return $this->poll(static fn (Poller $poller): ?Delivery => $poller->take($queue, $timeout));
    }

    protected function waitFor(array $queues, float $seconds): bool
    {
        return $this->poll(static fn (Poller $poller): bool => $poller->await($queues, $seconds));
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
