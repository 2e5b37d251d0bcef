<?php

declare(strict_types=1);

namespace Pogod\Symfony\Scheduler;

use DateTimeImmutable;
use DateTimeZone;
use Pogod\Symfony\Lock\Folder;
use RuntimeException;
use Symfony\Component\Scheduler\RecurringMessage;
use Symfony\Component\Scheduler\Trigger\AbstractDecoratedTrigger;
use Symfony\Component\Scheduler\Trigger\JitterTrigger;
use Symfony\Component\Scheduler\Trigger\StatefulTriggerInterface;
use Symfony\Component\Scheduler\Trigger\TriggerInterface;

/**
 * How far each recurring message of a schedule has come. It is one JSON value in pogod:
 *
 *     from      when the schedule first ran; periods count from then
 *     until     all was handled up to this time; a message with a new id begins here
 *     messages  by id: its "last" and "next" time, and the "tries" that the next one has had; "missed" since when no
 *               run has had it
 *
 * Symfony's checkpoint is one time and one position for all messages. A new process would lose a message that waits
 * for its jitter, and mistake the position after a change of the list.
 *
 * @internal
 */
final class Progress
{
    private const VERSION = 1;
    private const TIME = 'U.u';

    /** Seconds for which a message is remembered. During a deployment, runs of old and new code alternate. */
    private const KEEP_MISSED = 3600;

    private readonly DateTimeZone $zone;

    /** The value as this run has last seen it. */
    private ?string $stored;

    /** @var array<string, mixed> */
    private array $state;

    /** @var array<RecurringMessage> by id */
    private array $messages = [];

    public function __construct(private readonly Folder $folder, public readonly string $name, DateTimeImmutable $now)
    {
        $this->zone = $now->getTimezone();
        $this->stored = $this->read();

        $start = $now->format('U.000000');
        $this->state = $this->stored === null
            ? ['version' => self::VERSION, 'from' => $start, 'until' => $start, 'messages' => []]
            : json_decode($this->stored, true, flags: JSON_THROW_ON_ERROR);
        if ($this->state['version'] !== self::VERSION) {
            throw new RuntimeException("A newer pogod/pogod has run the schedule \"$name\". Update the package.");
        }
    }

    /** @param list<RecurringMessage> $messages all that the schedule has now */
    public function plan(array $messages): void
    {
        $known = $this->state['messages'];
        $this->messages = [];
        $this->state['messages'] = array_filter(
            array_map(fn (array $entry): array => $entry + ['missed' => $this->state['until']], $known),
            fn (array $entry): bool => $this->state['until'] - $entry['missed'] < self::KEEP_MISSED,
        );

        foreach ($messages as $message) {
            [$id, $trigger] = [$message->getId(), $message->getTrigger()];
            if ($trigger instanceof StatefulTriggerInterface) {
                $trigger->continue($this->date($this->state['from']));
            }

            // Jitter is drawn once. Other triggers are asked again, for an id does not tell of a new zone or end.
            $entry = $known[$id] ?? ['last' => $this->state['until'], 'next' => null, 'tries' => 0];
            unset($entry['missed']);
            if ($entry['next'] === null || !self::hasJitter($trigger)) {
                $entry['next'] = $trigger->getNextRunDate($this->date($entry['last']))?->format(self::TIME);
            }
            [$this->messages[$id], $this->state['messages'][$id]] = [$message, $entry];
        }
    }

    /** @return array{RecurringMessage, DateTimeImmutable}|null the earliest message that is due by then, and when */
    public function due(DateTimeImmutable $by): ?array
    {
        $planned = array_intersect_key($this->state['messages'], $this->messages);
        $times = array_filter(array_map(static fn (array $entry): ?string => $entry['next'], $planned));
        if ($times === [] || ($time = $this->date(min($times))) > $by) {
            return null;
        }

        return [$this->messages[array_search(min($times), $times, true)], $time];
    }

    public function countTry(RecurringMessage $message): int
    {
        return ++$this->state['messages'][$message->getId()]['tries'];
    }

    public function advance(RecurringMessage $message, ?DateTimeImmutable $next): void
    {
        $entry = &$this->state['messages'][$message->getId()];
        $entry = ['last' => $entry['next'], 'next' => $next?->format(self::TIME), 'tries' => 0];
    }

    public function handledUntil(DateTimeImmutable $time): void
    {
        $this->state['until'] = max($this->state['until'], $time->format(self::TIME));
    }

    public function save(): void
    {
        // The run of a node that was frozen must not undo what its successor has done.
        if ($this->read() !== $this->stored) {
            throw new RuntimeException("Another run has taken over the schedule \"$this->name\".");
        }

        $value = json_encode($this->state, JSON_THROW_ON_ERROR);
        $this->folder->call('kvSet', $this->name, $value);
        $this->stored = $value;
    }

    private function read(): ?string
    {
        $answer = $this->folder->call('kvGet', $this->name);

        return $answer['ok'] ? $answer['value'] : null;
    }

    private function date(string $time): DateTimeImmutable
    {
        return DateTimeImmutable::createFromFormat(self::TIME, $time)->setTimezone($this->zone);
    }

    private static function hasJitter(TriggerInterface $trigger): bool
    {
        return $trigger instanceof AbstractDecoratedTrigger
            && in_array(JitterTrigger::class, array_map(get_class(...), [...$trigger->decorators()]), true);
    }
}
