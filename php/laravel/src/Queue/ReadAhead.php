<?php

declare(strict_types=1);

namespace Pogod\Laravel\Queue;

/**
 * Reads the jobs of `queue:retry all` a few at a time. A failed job never changes, but may be gone by its turn. The
 * node's retry notices that, and whoever pushes a copy must look again.
 *
 * @internal
 */
final class ReadAhead
{
    private const MOST_JOBS = 20;

    /** The place in $ids of the job that is asked for next. */
    private int $next = 0;

    /** @var array<string, array<string, mixed>> by id */
    private array $jobs = [];

    /**
     * @param list<string>          $ids    in the order of their turns
     * @param array<string, string> $queues by id
     */
    public function __construct(private readonly array $ids, private readonly array $queues)
    {
    }

    public function isNext(string $id): bool
    {
        return ($this->ids[$this->next] ?? null) === $id;
    }

    /** @return array<string, mixed>|null the next job, as the node lists it */
    public function take(): ?array
    {
        $coming = array_slice($this->ids, $this->next++, self::MOST_JOBS);
        $id = $coming[0];

        // The retry of its parent may just have taken a child along.
        if (isset($this->jobs[$id]['parent'])) {
            return FailedIndex::find($id, $this->queues[$id]);
        }
        if (!isset($this->jobs[$id])) {
            $queueOf = fn (string $id): string => $this->queues[$id];
            $this->jobs = FailedIndex::findSome(array_combine($coming, array_map($queueOf, $coming)));
        }

        return $this->jobs[$id] ?? null;
    }
}
