<?php

declare(strict_types=1);

namespace Pogod\Symfony\Scheduler;

use DateTimeImmutable;
use DateTimeZone;
use RuntimeException;
use Symfony\Component\Scheduler\RecurringMessage;
use Symfony\Component\Scheduler\Trigger\StatefulTriggerInterface;

/**
 * How far a schedule has come, for the process that takes over. It is one record, which earlier releases read too:
 *
 *     from      when the schedule first ran; periods count from then
 *     until     the latest time that was handled; a new message begins here
 *     messages  by id, the Place of each message that the schedule has now
 *
 * Symfony's checkpoint is one time and one position for all messages. A new process would lose a message that waits
 * for its jitter and the rest of a provider's messages, and mistake the position after a change of the list.
 *
 * @internal
 */
final class Progress
{
    private const VERSION = 1;

    private readonly DateTimeZone $zone;
    private readonly DateTimeImmutable $from;
    private DateTimeImmutable $until;

    /** @var array<Place> by id, in the order of the schedule */
    private array $places = [];

    /**
     * Takes the schedule over.
     *
     * @param list<RecurringMessage> $messages
     * @param bool                   $stateful false: new messages begin now, as under messenger:consume
     */
    public function __construct(
        private readonly Record $record,
        array $messages,
        bool $stateful,
        DateTimeImmutable $takenAt,
    ) {
        $state = $record->take() ?? [
            'version' => self::VERSION,
            'from' => $takenAt->format(Place::TIME),
            'until' => $takenAt->format(Place::TIME),
            'messages' => [],
        ];
        if ($state['version'] !== self::VERSION) {
            throw new RuntimeException(
                "A newer pogod/pogod has run the schedule \"$record->name\". Update the package.",
            );
        }

        $this->zone = $takenAt->getTimezone();
        $this->from = Place::date($state['from'], $this->zone);
        $until = Place::date($state['until'], $this->zone);
        $this->until = $stateful ? $until : max($until, $takenAt);
        $this->place($messages, $state['messages']);
    }

    /** @param list<RecurringMessage> $messages all that the schedule has after a change */
    public function plan(array $messages): void
    {
        $this->place($messages, $this->entries());
    }

    /** @return array<Place> in the order of the schedule */
    public function places(): array
    {
        return $this->places;
    }

    /** Returns the earliest that is due by then. */
    public function due(DateTimeImmutable $by): ?Place
    {
        $first = null;
        foreach ($this->places as $place) {
            if ($place->next !== null && $place->next <= $by && ($first === null || $place->next < $first->next)) {
                $first = $place;
            }
        }

        return $first;
    }

    public function advance(Place $place, ?DateTimeImmutable $next): void
    {
        // @mago-expect analysis:invalid-property-assignment-value a place that is due has a next time
        $this->until = max($this->until, $place->next);
        $place->advance($next);
    }

    /** Counts a try before it begins. It throws if another process has taken over. */
    public function begin(Place $place): void
    {
        $place->tries++;
        $this->save();
        $this->record->confirm();
    }

    public function save(): void
    {
        $this->record->save([
            'version' => self::VERSION,
            'from' => $this->from->format(Place::TIME),
            'until' => $this->until->format(Place::TIME),
            'messages' => $this->entries(),
        ]);
    }

    /**
     * @param list<RecurringMessage>      $messages
     * @param array<array<string, mixed>> $entries  by id
     */
    private function place(array $messages, array $entries): void
    {
        // A message that holds a time or a UUID has a new id at each boot. It is known by its trigger instead.
        // An earlier release has marked an entry as "missed" if it went on without it.
        $ids = array_map(static fn (RecurringMessage $message): string => $message->getId(), $messages);
        $left = [];
        foreach (array_diff_key($entries, array_flip($ids)) as $entry) {
            if (isset($entry['trigger']) && !isset($entry['missed'])) {
                $left[$entry['trigger']][] = $entry;
            }
        }

        $this->places = [];
        foreach ($messages as $message) {
            $trigger = $message->getTrigger();
            if ($trigger instanceof StatefulTriggerInterface) {
                $trigger->continue($this->from);
            }

            $triggerId = Place::triggerId($message);
            $left[$triggerId] ??= [];
            $entry = $entries[$message->getId()] ?? array_shift($left[$triggerId]);
            $resumed = $entry === null ? null : Place::resume($message, $entry, $this->zone);
            $this->places[$message->getId()] = $resumed ?? Place::after($message, $this->until);
        }
        $this->save();
    }

    /** @return array<array<string, mixed>> */
    private function entries(): array
    {
        return array_map(static fn (Place $place): array => $place->entry(), $this->places);
    }
}
