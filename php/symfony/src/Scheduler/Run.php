<?php

declare(strict_types=1);

namespace Pogod\Symfony\Scheduler;

use DateTimeImmutable;
use Pogod\Symfony\Lock\Folder;
use Psr\Clock\ClockInterface;
use Psr\Log\LoggerInterface;
use Symfony\Component\Messenger\Transport\Serialization\SerializerInterface;
use Symfony\Component\Messenger\Transport\TransportFactoryInterface;
use Symfony\Component\Scheduler\Messenger\SchedulerTransport;
use Symfony\Contracts\Service\ServiceProviderInterface;

/**
 * Makes the transports of schedule:// during a run of pogod:schedule. Everywhere else they stay Symfony's.
 *
 * @internal
 */
final class Run implements TransportFactoryInterface
{
    private ?DateTimeImmutable $end = null;

    /** @var list<Messages> */
    private array $generators = [];

    public function __construct(
        private readonly ServiceProviderInterface $schedules,
        private readonly Folder $folder,
        private readonly ClockInterface $clock,
        private readonly LoggerInterface $logger,
    ) {
    }

    /** @return list<int|string> */
    public function scheduleNames(): array
    {
        return array_keys($this->schedules->getProvidedServices());
    }

    /** The run ends before the next slot. Slots count from 1970. */
    public function begin(int $every): void
    {
        $now = $this->clock->now()->getTimestamp();
        $this->end = (new DateTimeImmutable('@' . ($now - $now % $every + $every)))->modify('-1 microsecond');
    }

    public function messageEnded(): void
    {
        foreach ($this->generators as $messages) {
            $messages->messageEnded();
        }
    }

    public function isDone(): bool
    {
        return array_filter($this->generators, static fn (Messages $messages): bool => !$messages->isDone()) === [];
    }

    /** @param array<string, mixed> $options */
    public function supports(string $dsn, array $options): bool
    {
        return $this->end !== null && str_starts_with($dsn, 'schedule://');
    }

    /** @param array<string, mixed> $options */
    public function createTransport(string $dsn, array $options, SerializerInterface $serializer): SchedulerTransport
    {
        $name = (string) parse_url($dsn, PHP_URL_HOST);
        $schedule = $this->schedules->get($name)->getSchedule();
        $progress = new Progress($this->folder, $name, $this->clock->now());
        $this->generators[] = $messages = new Messages($schedule, $progress, $this->end, $this->clock, $this->logger);

        return new SchedulerTransport($messages);
    }
}
