<?php

declare(strict_types=1);

namespace Pogod\Symfony\Outbox;

use Pogod\Node\Script;
use Pogod\Outbox\Sweeper;
use Pogod\Symfony\Messenger\Deliveries;
use Psr\Cache\CacheItemPoolInterface;
use Symfony\Bridge\Doctrine\Middleware\Debug\DebugDataHolder;
use Symfony\Component\Messenger\Event\WorkerRunningEvent;
use Symfony\Component\Messenger\EventListener\StopWorkerOnRestartSignalListener as RestartSignal;
use Symfony\Contracts\Service\ResetInterface;

/**
 * Sweeps the outboxes: in a worker that does nothing else, or between the messages of any other.
 *
 * @internal
 */
final class Sweeping
{
    /** @param DebugDataHolder|null $queries in debug mode it keeps every statement, for the profiler */
    public function __construct(
        private readonly Stores $stores,
        private readonly ResetInterface $services,
        private readonly ?CacheItemPoolInterface $restarts,
        private readonly ?DebugDataHolder $queries,
    ) {
    }

    /** Returns when the node stops or reloads. */
    public function run(): void
    {
        Deliveries::needExtension();
        $sweepers = [];
        foreach ($this->stores->all as $store) {
            $store->takeOver();
            $sweepers[] = $store->outbox->sweeper;
        }

        $atBoot = $this->lastRestart();
        if (Script::sleep(0)) {
            Script::revision($atBoot);
            Sweeper::loop($sweepers, $this->sleep(...));
        }
    }

    public function standIn(WorkerRunningEvent $event): void
    {
        foreach ($this->stores->all as $store) {
            $store->outbox->sweeper->standIn();
        }

        // Messenger resets the services only after a message.
        if ($event->isWorkerIdle()) {
            $this->queries?->reset();
        }
    }

    /** Old code can push any row, so it goes on until the reload has succeeded. */
    private function sleep(float $seconds): bool
    {
        $this->queries?->reset();
        $this->services->reset();
        Script::revision($this->lastRestart());

        return Script::sleep($seconds);
    }

    private function lastRestart(): string
    {
        return (string) $this->restarts?->getItem(RestartSignal::RESTART_REQUESTED_TIMESTAMP_KEY)->get();
    }
}
