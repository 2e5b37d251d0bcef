<?php

declare(strict_types=1);

namespace Pogod\Symfony\Messenger;

use Closure;
use Pogod\Client;
use Psr\Cache\CacheItemPoolInterface;
use RuntimeException;
use Symfony\Component\Console\Event\ConsoleTerminateEvent;
use Symfony\Component\Messenger\EventListener\StopWorkerOnRestartSignalListener;
use Throwable;

/**
 * Stores the restart signal of messenger:stop-workers in pogod too. Workers read the cache only between messages, and
 * by default each release has its own. With the signal in pogod, each node follows a switched link at once.
 *
 * @internal
 */
final class RestartSignal
{
    /** @param Closure(): Client $client */
    public function __construct(private readonly Closure $client, private readonly ?CacheItemPoolInterface $restarts)
    {
    }

    /** The signal is in the cache already, so a node that is out of reach fails no deployment. */
    public function __invoke(ConsoleTerminateEvent $event): void
    {
        if ($event->getCommand()?->getName() !== 'messenger:stop-workers' || $event->getExitCode() !== 0) {
            return;
        }

        try {
            $this->store();
        } catch (Throwable $e) {
            $warning = "pogod will reload PHP only when one of its workers sees the signal: {$e->getMessage()}";
            $event->getOutput()->writeln($warning, $event->getOutput()::OUTPUT_RAW);
        }
    }

    private function store(): void
    {
        $item = $this->restarts?->getItem(StopWorkerOnRestartSignalListener::RESTART_REQUESTED_TIMESTAMP_KEY);
        ($this->client)()->node()->askForRestart((string) $item?->get())->expect('store it', RuntimeException::class);
    }
}
