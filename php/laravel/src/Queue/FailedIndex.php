<?php

declare(strict_types=1);

namespace Pogod\Laravel\Queue;

use Pogod\Laravel\Node;

/**
 * Finds failed jobs of one queue by id or UUID. The node has no index of UUIDs, so this remembers where it has seen
 * them, and many searches together read the list once.
 *
 * It keeps only places, and reads each answer from the node. Jobs join the list only at its head, and never come back
 * under the same id. So what it has seen is one unbroken part of the list, which it extends at both ends.
 *
 * The API's route for one job is no way out: it refuses an application's token.
 *
 * @internal
 */
final class FailedIndex
{
    /** Mostly one job is enough: the head has nothing new, and queue:retry has removed those before the wanted one. */
    private const FIRST_PAGE = 1;

    /** @var array<string, string> by id, the cursor of the job's page */
    private array $cursors = [];

    /** @var array<string, string> by UUID, the ids of its jobs with spaces between them; arrays would be far larger */
    private array $ids = [];

    /** The cursor from which the older jobs are still to be read. Null if there are none. */
    private ?string $rest = '';

    public function __construct(private readonly string $queue)
    {
    }

    /** How many jobs it has seen, including those that are gone. */
    public function size(): int
    {
        return count($this->cursors);
    }

    public function hasSeen(string $id): bool
    {
        return isset($this->cursors[$id]) || isset($this->ids[$id]);
    }

    /** @return array<string, mixed>|null the newest job with that id or UUID, as the node lists it now */
    public function find(string $id): ?array
    {
        if ($this->cursors) {
            $this->readNewer();
        }

        foreach (explode(' ', $this->ids[$id] ?? $id) as $candidate) {
            if (isset($this->cursors[$candidate]) && $job = $this->readAgain($candidate)) {
                return $job;
            }
        }

        return $this->readOlderUpTo($id);
    }

    /** Notes nothing before it has reached a known job, so an error leaves no gap. */
    private function readNewer(): void
    {
        $newer = [];
        foreach (Node::jobs($this->queue, 'failed', first: self::FIRST_PAGE) as $cursor => $job) {
            if (isset($this->cursors[$job['id']])) {
                break;
            }
            $newer[] = [$job['id'], self::uuidOf($job), $cursor];
        }

        foreach (array_reverse($newer) as [$id, $uuid, $cursor]) {
            $this->cursors[$id] = $cursor;
            $this->ids[$uuid] = trim("$id " . ($this->ids[$uuid] ?? ''));
        }
    }

    /**
     * A page can only lose jobs, except for the first, which newer jobs push down.
     *
     * @return array<string, mixed>|null
     */
    private function readAgain(string $id): ?array
    {
        $left = $this->cursors[$id] === '' ? PHP_INT_MAX : Node::PAGE;
        foreach (Node::jobs($this->queue, 'failed', $this->cursors[$id], self::FIRST_PAGE) as $cursor => $job) {
            if (isset($this->cursors[$job['id']]) && $cursor !== '') {
                $this->cursors[$job['id']] = $cursor;
            }
            if ($job['id'] === $id) {
                return $job;
            }
            if (--$left === 0) {
                break;
            }
        }

        return null;
    }

    /** @return array<string, mixed>|null */
    private function readOlderUpTo(string $id): ?array
    {
        foreach ($this->rest === null ? [] : Node::jobs($this->queue, 'failed', $this->rest) as $cursor => $job) {
            $this->rest = $cursor;
            if (isset($this->cursors[$job['id']])) {
                continue;
            }

            $uuid = self::uuidOf($job);
            $this->cursors[$job['id']] = $cursor;
            $this->ids[$uuid] = trim(($this->ids[$uuid] ?? '') . " {$job['id']}");
            if ($id === $job['id'] || $id === $uuid) {
                return $job;
            }
        }
        $this->rest = $this->cursors ? null : ''; // an empty part has no head to extend

        return null;
    }

    /**
     * A job without a UUID has its id instead.
     *
     * @param array<string, mixed> $job
     */
    private static function uuidOf(array $job): string
    {
        $uuid = json_decode($job['payload'], true)['uuid'] ?? null;

        return is_string($uuid) ? $uuid : $job['id'];
    }
}
