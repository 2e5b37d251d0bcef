<?php

declare(strict_types=1);

namespace Pogod\Symfony\Scheduler;

use Pogod\Client;
use Pogod\Scheduled\RemoteScheduler;
use Pogod\Settings\Setting;
use Psr\Clock\ClockInterface;
use Psr\Container\ContainerInterface;
use Symfony\Component\EventDispatcher\EventDispatcherInterface;
use Symfony\Component\Messenger\Event\WorkerStartedEvent;
use Symfony\Component\Scheduler\Generator\MessageGenerator;
use Symfony\Component\Scheduler\Messenger\SchedulerTransport;
use Symfony\Component\Scheduler\Schedule;

/**
 * Finds the schedules that a remote worker consumes. Each reports under its own name, for each may have its own worker.
 *
 * @internal
 */
final class RemoteSchedules
{
    private const TRANSPORT = 'scheduler_';

    /** @var array<string, RemoteSchedule> by transport; a process may start several workers */
    private array $followed = [];

    public function __construct(
        private readonly Client $client,
        private readonly ?ContainerInterface $receivers,
        private readonly EventDispatcherInterface $events,
        private readonly ClockInterface $clock,
    ) {
    }

    /**
     * The first part of their names.
     *
     * POGOD_SCHEDULER: the name under which a scheduler that you run yourself reports its tasks. The default is
     * `symfony`. A switch that is off, such as `off`, stops the reports.
     */
    public static function application(): string
    {
        $name = trim(Setting::variable('POGOD_SCHEDULER'));

        return $name === '' ? 'symfony' : $name;
    }

    public function onStarted(WorkerStartedEvent $event): void
    {
        $application = self::application();
        if (!RemoteScheduler::isReported($application, $this->client->node())) {
            return;
        }

        foreach ($event->getWorker()->getMetadata()->getTransportNames() as $transport) {
            $schedule = $this->scheduleOf((string) $transport);
            if ($schedule === null || isset($this->followed[$transport])) {
                continue;
            }

            $name = substr($transport, strlen(self::TRANSPORT));
            $reporter = RemoteScheduler::reporter("$application-$name", $this->client->node());
            $this->followed[$transport] = new RemoteSchedule($name, $schedule, $reporter, $this->clock);
            $this->events->addSubscriber($this->followed[$transport]);
        }
    }

    /** It asks the generator, because a provider may make another schedule each time. */
    private function scheduleOf(string $transport): ?Schedule
    {
        if (!str_starts_with($transport, self::TRANSPORT) || !$this->receivers?->has($transport)) {
            return null;
        }

        $receiver = $this->receivers->get($transport);
        $generator = $receiver instanceof SchedulerTransport ? $receiver->getMessageGenerator() : null;

        return $generator instanceof MessageGenerator ? $generator->getSchedule() : null;
    }
}
