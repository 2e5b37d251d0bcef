<?php

declare(strict_types=1);

namespace App;

use DateTimeImmutable;
use Symfony\Component\Cache\Adapter\ArrayAdapter;
use Symfony\Component\Scheduler\Attribute\AsSchedule;
use Symfony\Component\Scheduler\RecurringMessage;
use Symfony\Component\Scheduler\Schedule;
use Symfony\Component\Scheduler\ScheduleProviderInterface;
use Symfony\Component\Scheduler\Trigger\CallbackMessageProvider;
use Symfony\Component\Scheduler\Trigger\StatefulTriggerInterface;

/** Is due one second after its first run has begun, and once more when the archive has been made. */
#[AsSchedule]
final class Twice implements ScheduleProviderInterface, StatefulTriggerInterface
{
    private const SECONDS = [1, 20];

    private DateTimeImmutable $from;

    public function getSchedule(): Schedule
    {
        $errands = function (object $context): array {
            $seconds = $context->triggeredAt->getTimestamp() - $this->from->getTimestamp();

            return [new Errand("scheduled after $seconds s")];
        };

        return (new Schedule())
            ->add(RecurringMessage::trigger($this, new CallbackMessageProvider($errands, 'twice')))
            ->stateful(new ArrayAdapter());
    }

    public function continue(DateTimeImmutable $startedAt): void
    {
        $this->from = $startedAt;
    }

    public function getNextRunDate(DateTimeImmutable $run): ?DateTimeImmutable
    {
        $times = array_map(fn (int $seconds) => $this->from->modify("+$seconds seconds"), self::SECONDS);

        return current(array_filter($times, fn (DateTimeImmutable $time) => $time > $run)) ?: null;
    }

    public function __toString(): string
    {
        return 'twice';
    }
}
