<?php

declare(strict_types=1);

namespace Pogod\Symfony\Messenger;

use Pogod\Attempts\Trace;
use Pogod\Native\HostedSource;
use Pogod\Native\Script;
use Pogod\Scopes\Scopes;
use Psr\Cache\CacheItemPoolInterface;
use Symfony\Component\EventDispatcher\EventDispatcherInterface;
use Symfony\Component\Messenger\Event\WorkerRunningEvent;
use Symfony\Component\Messenger\Event\WorkerStartedEvent;
use Symfony\Component\Messenger\EventListener\StopWorkerOnRestartSignalListener as RestartSignal;
use Symfony\Component\Messenger\Exception\LogicException;
use Symfony\Component\Messenger\Exception\TransportException;
use Symfony\Component\Messenger\Worker;

/**
 * Ties the loop of messenger:consume to a [[worker]]: the node chooses its queues, ends its sleep, and stops it.
 *
 * @internal
 */
final class Loop
{
    /** Seconds between two idle rounds, as with the command's default. */
    private const IDLE = 1.0;

    private ?Worker $worker = null;

    /** @param array<string, array{string, array<string, mixed>}> $transports the DSN and options of each, by name */
    public function __construct(
        private readonly array $transports,
        private readonly Deliveries $deliveries,
        private readonly EventDispatcherInterface $events,
        private readonly ?CacheItemPoolInterface $restarts,
        private readonly HostedSource $source = new HostedSource(),
    ) {
    }

    public static function checkExtension(): void
    {
        $obstacle = Script::obstacle('bin/console messenger:consume');
        if ($obstacle !== null) {
            throw new TransportException($obstacle);
        }
    }

    /**
     * @param list<string>|null           $queues  null for those of all transports
     * @param callable(list<string>): int $consume runs the command for these transports
     */
    public function run(?array $queues, callable $consume): int
    {
        self::checkExtension();
        $names = $this->namesByQueue();
        $queues ??= array_map(strval(...), array_keys($names));
        $this->deliveries->takeFrom($this->source, $queues);
        $receivers = array_map(static fn (string $queue): string => self::only($names[$queue] ?? [], $queue), $queues);

        $this->events->addListener(WorkerStartedEvent::class, $this->start(...), 4096);
        $this->events->addListener(WorkerStartedEvent::class, $this->stopIfOutdated(...), -4096);
        $this->events->addListener(WorkerRunningEvent::class, $this->sleep(...), -4096);
        Script::onSignal($this->hear(...));

        $atBoot = $this->lastRestart();
        $status = Script::sleep(0) && Script::revision($atBoot) ? $consume($receivers) : 0;

        // After messenger:stop-workers the node reloads PHP, for another script would have the same old code.
        while (!Script::revision($this->lastRestart()) && Script::sleep(1)) {
        }

        return $status;
    }

    /** @return array<string, list<string>> */
    private function namesByQueue(): array
    {
        $names = [];
        foreach ($this->transports as $name => [$dsn, $options]) {
            $inner = Dsn::unwrap($dsn);
            if (str_starts_with($inner, Dsn::SCHEME)) {
                $names[(new Dsn($inner, $options))->queue][] = (string) $name;
            }
        }

        return $names;
    }

    /** @param list<string> $names the transports of a queue */
    private static function only(array $names, string $queue): string
    {
        if (count($names) > 1) {
            throw new LogicException('The transports ' . implode(' and ', $names) . " share the queue \"$queue\", "
                . 'and would take the messages of each other. Give each its own: pogod://QUEUE, or queue_name.');
        }

        return $names[0] ?? throw new LogicException("No transport of Messenger has the DSN pogod://$queue. Add one in "
            . "config/packages/messenger.yaml, or take \"$queue\" out of this worker's queues in pogod.toml.");
    }

    private function lastRestart(): string
    {
        return (string) $this->restarts?->getItem(RestartSignal::RESTART_REQUESTED_TIMESTAMP_KEY)->get();
    }

    private function start(WorkerStartedEvent $event): void
    {
        $this->worker ??= $event->getWorker(); // a handler may run another, as messenger:failed:retry does
    }

    /** Symfony ignores a restart from before this moment, although the script has booted earlier. */
    private function stopIfOutdated(WorkerStartedEvent $event): void
    {
        if ($event->getWorker() === $this->worker && !Script::revision($this->lastRestart())) {
            // @mago-expect analysis:possible-method-access-on-null it is the event's worker
            $this->worker->stop();
        }
    }

    private function sleep(WorkerRunningEvent $event): void
    {
        if ($event->isWorkerIdle() && $event->getWorker() === $this->worker && !$this->source->await(self::IDLE)) {
            $this->worker->stop();
        }
    }

    /** A time-out ends the script, so a block of together() would never send what it holds. */
    private function hear(string $signal): void
    {
        if ($signal === 'stop') {
            $this->worker?->stop();
        } else {
            echo 'timed out', Trace::interrupted(), "\n"; // the node takes the attempt's own line from this
            Scopes::stopHolding();
        }
    }
}
