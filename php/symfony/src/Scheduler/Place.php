<?php

declare(strict_types=1);

namespace Pogod\Symfony\Scheduler;

use DateTimeImmutable;
use DateTimeZone;
use Symfony\Component\Scheduler\RecurringMessage;
use Symfony\Component\Scheduler\Trigger\AbstractDecoratedTrigger;
use Symfony\Component\Scheduler\Trigger\JitterTrigger;

/**
 * How far one recurring message has come.
 *
 * @internal
 */
final class Place
{
    public const TIME = 'U.u';

    /** How many of the messages that its provider gives for the next time have ended. */
    public int $done = 0;

    /** How often the one after those was begun. */
    public int $tries = 0;

    private function __construct(
        public readonly RecurringMessage $message,
        private DateTimeImmutable $last,
        public ?DateTimeImmutable $next,
    ) {
    }

    /** It does not ask the trigger. */
    public static function dueAt(RecurringMessage $message, ?DateTimeImmutable $next): self
    {
        return new self($message, new DateTimeImmutable('@0'), $next);
    }

    public static function after(RecurringMessage $message, DateTimeImmutable $time): self
    {
        return new self($message, $time, $message->getTrigger()->getNextRunDate($time));
    }

    /**
     * Returns null if the trigger now gives other times, as it does after a change of its zone, or at each boot if it
     * counts from the present. Its past times were then never due.
     *
     * @param array<string, mixed> $entry as from entry()
     */
    public static function resume(RecurringMessage $message, array $entry, DateTimeZone $zone): ?self
    {
        $place = self::after($message, self::date($entry['last'], $zone));
        $place->done = $entry['done'] ?? 0;
        $place->tries = $entry['tries'];

        // Jitter is drawn once, and what has begun is ended.
        $begun = $place->done > 0 || $place->tries > 0;
        if ($entry['next'] !== null && ($begun || self::hasJitter($message))) {
            $place->next = self::date($entry['next'], $place->next?->getTimezone() ?? $zone);
        }

        return $place->next?->format(self::TIME) === $entry['next'] ? $place : null;
    }

    public static function date(string $time, DateTimeZone $zone): DateTimeImmutable
    {
        // @mago-expect analysis:invalid-method-access the time was written in this format
        return DateTimeImmutable::createFromFormat(self::TIME, $time)->setTimezone($zone);
    }

    /** Is the same for messages whose triggers have the same description. */
    public static function triggerId(RecurringMessage $message): string
    {
        return hash('crc32c', (string) $message->getTrigger());
    }

    /** @return array<string, mixed> what is stored */
    public function entry(): array
    {
        return [
            'last' => $this->last->format(self::TIME),
            'next' => $this->next?->format(self::TIME),
            'tries' => $this->tries,
            'trigger' => self::triggerId($this->message),
        ] + array_filter(['done' => $this->done]);
    }

    public function endMessage(): void
    {
        $this->done++;
        $this->tries = 0;
    }

    public function advance(?DateTimeImmutable $next): void
    {
        // @mago-expect analysis:invalid-property-assignment-value a place that is due has a next time
        $this->last = $this->next;
        $this->next = $next;
        $this->done = 0;
        $this->tries = 0;
    }

    private static function hasJitter(RecurringMessage $message): bool
    {
        $trigger = $message->getTrigger();

        return $trigger instanceof AbstractDecoratedTrigger
            && in_array(JitterTrigger::class, array_map(get_class(...), [...$trigger->decorators()]), true);
    }
}
