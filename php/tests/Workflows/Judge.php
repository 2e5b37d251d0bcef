<?php

declare(strict_types=1);

namespace Pogod\Tests\Workflows;

/**
 * Holds the notes of a round against what users are promised. It knows nothing of how pogod keeps those promises.
 *
 * 1. No step starts after its result is stored, and no child after its ack, unless it was restarted or removed by hand.
 * 2. A job ends as completed or as failed, unless it or an ancestor was cancelled, restarted or timed out.
 * 3. In Laravel, each listed failure has called failed(): once, and twice only after a kill or a time-out.
 * 4. Locks are held and freed as docs/details/framework-steps.md says.
 * 5. A job takes the same branch in each attempt. A retry by hand changes none after which a step was stored,
 *    except a failure that the handler has thrown again.
 * 6. A handle never reads "completed" for a job whose handler has not returned.
 * 7. No sleep ends early, and no wait times out early.
 * 8. A job that has stored a step completes only if its handler returns.
 * 9. No job stores both a step and the fallback that replaces it.
 */
final class Judge
{
    /** Kinds of notes without which a run has shown little. */
    public const SIGNS = [
        'stored', 'branch', 'failed', 'listed as failed', 'listed as completed', 'reads completed', 'has rested',
        'refused', 'skipped halfway', 'fell back',
    ];

    /** @var array<string, array<int, array>> by their kinds, and then by their places among all */
    private array $notes = [];

    /** @param array<string, array> $plans by their paths */
    public function __construct(
        private readonly array $plans,
        array $notes,
        private readonly bool $hasKills,
        private readonly bool $isLaravel,
    ) {
        foreach ($notes as $place => $note) {
            $this->notes[$note['what']][$place] = $note;
        }
    }

    /** @return list<string> */
    public function violations(): array
    {
        $rules = [
            1 => [...$this->repeatedSteps(), ...$this->repeatedJobs()],
            2 => $this->lostJobs(),
            3 => $this->isLaravel ? $this->callsOfFailed() : [],
            4 => [...$this->uniqueLocks(), ...($this->isLaravel && !$this->hasKills ? $this->overlapLocks() : [])],
            5 => [...$this->changedBranches(), ...$this->undoneBranches()],
            6 => $this->falseHandles(),
            7 => $this->shortRests(),
            8 => $this->halfDoneJobs(),
            9 => $this->bothWays(),
        ];

        $all = [];
        foreach ($rules as $rule => $violations) {
            foreach ($violations as $text) {
                $all["rule $rule: $text"] = true;
            }
        }

        return array_keys($all);
    }

    /** @return array<string, mixed> by the kinds of notes that the round has */
    public function signs(): array
    {
        return $this->notes;
    }

    private function repeatedSteps(): iterable
    {
        $stored = [];
        foreach ($this->of('stored', 'starts') as ['what' => $what, 'path' => $path, 'id' => $id, 'step' => $step]) {
            foreach ($what === 'starts' ? $stored["$path $step"] ?? [] : [] as $earlier) {
                if (!$this->mayRunAgain($path, $earlier, $id)) {
                    yield "$path has stored \"$step\" as job $earlier, and started it again as job $id";
                }
            }
            if ($what === 'stored') {
                $stored["$path $step"][] = $id;
            }
        }
    }

    private function repeatedJobs(): iterable
    {
        $began = $this->of('began');
        foreach ($this->of('listed as completed') as ['path' => $path, 'id' => $acked]) {
            foreach ($began as $note) {
                $isLater = $note['path'] === $path && self::number($note['id']) > self::number($acked);
                if ($isLater && !$this->mayRunAgain($path, $acked, $note['id'])) {
                    yield "$path was acked as job $acked, and has begun again as job $note[id]";
                }
            }
        }
    }

    private function lostJobs(): iterable
    {
        $ended = array_column($this->of('returned', 'failed', 'listed as failed', 'listed as completed'), 'id');
        $seen = $this->of('began', 'listed as ready', 'listed as delayed', 'listed as reserved');
        foreach (array_diff_key(array_column($seen, 'path', 'id'), array_flip($ended)) as $id => $path) {
            if (!$this->timeoutsAbove($path) && !$this->actsOn($path, 'cancel', 'restart', 'restart at rest')) {
                yield "$path has neither completed nor failed as job $id";
            }
        }
    }

    private function callsOfFailed(): iterable
    {
        $calls = array_count_values(array_column($this->of('failed'), 'id'));
        foreach ($this->of('listed as failed') as ['path' => $path, 'id' => $id]) {
            $mayRepeat = $this->hasKills || $this->timeoutsAbove($path);
            if (($calls[$id] ?? 0) === 0 || ($calls[$id] > 1 && !$mayRepeat)) {
                yield "$path has failed as job $id, and has called failed() " . ($calls[$id] ?? 0) . ' times';
            }
        }
    }

    /** A worker that is killed may have freed the lock of a job that comes again, or have left one behind. */
    private function uniqueLocks(): iterable
    {
        if ($this->hasKills && $this->isLaravel) {
            return;
        }

        $began = array_column($this->of('began'), 'id', 'path');
        foreach ($this->of('is a duplicate') as ['path' => $path, 'id' => $id]) {
            if (isset($began[$path])) {
                yield "a duplicate of the unique job $id has run while that waited";
            }
        }

        // Only a parent that goes on or fails frees the locks of its cancelled children.
        foreach (array_filter(array_column($this->plans, 'unique')) as $path) {
            $parent = preg_replace('/\.[^.]*$/', '', $path);
            $mayStay = $this->timeoutsAbove($parent) || $this->actsOn($path, 'cancel', 'restart', 'restart at rest');
            if (!isset($began["unique:$path"]) && !($mayStay && $this->isLaravel)) {
                yield "$path has left its unique lock behind";
            }
        }
    }

    private function overlapLocks(): iterable
    {
        $began = array_column($this->of('began'), 'id', 'path');
        foreach (array_unique(array_filter(array_column($this->plans, 'overlap'))) as $key) {
            if (!isset($began["overlap:$key"])) {
                yield "a job of $key has left the lock of WithoutOverlapping behind";
            }
        }

        $last = [];
        foreach ($this->of('began', 'left') as $note) {
            $key = $this->plans[$note['path']]['overlap'] ?? null;
            if ($key !== null && $note['what'] === 'began') {
                $last[$key] = $note;
            } elseif ($key !== null && $last[$key]['id'] !== $note['id']) {
                yield "{$last[$key]['path']} has overlapped with $note[path]";
            }
        }
    }

    private function changedBranches(): iterable
    {
        $first = [];
        foreach ($this->of('branch') as ['path' => $path, 'id' => $id, 'step' => $step, 'seen' => $seen]) {
            $before = $first["$id $step"] ??= $seen;
            if ($seen !== $before) {
                yield "$path has got $before from \"$step\" as job $id, and then $seen";
            }
        }
    }

    private function undoneBranches(): iterable
    {
        [$taken, $fixed] = [[], []];
        foreach ($this->of('branch', 'stored') as $note) {
            ['path' => $path, 'id' => $id, 'step' => $step] = $note;
            if ($note['what'] === 'stored') {
                $fixed[$path] = ($taken[$id] ?? []) + ($fixed[$path] ?? []);
                continue;
            }

            if (!$note['endsJob']) {
                $taken[$id][$step] = $note;
            }
            $before = $fixed[$path][$step] ?? $note;
            if ($note['seen'] !== $before['seen'] && !$this->mayRunAgain($path, $before['id'], $id)) {
                yield "$path has acted on $before[seen] from \"$step\", and has got $note[seen] as job $id";
            }
        }
    }

    private function bothWays(): iterable
    {
        $stored = [];
        foreach ($this->of('stored') as ['path' => $path, 'id' => $id, 'step' => $step]) {
            if (preg_match('/fall back (\d+)$/', $step, $move) !== 1) {
                continue;
            }

            foreach ($stored["$path $move[0]"] ?? [] as [$other, $earlier]) {
                $isEither = $this->plans[$path]['moves'][$move[1]]['then'] === 'goes on';
                if ($isEither && $other !== $step && !$this->mayRunAgain($path, $earlier, $id)) {
                    yield "$path has stored \"$other\" as job $earlier, and \"$step\" as job $id";
                }
            }
            $stored["$path $move[0]"][] = [$step, $id];
        }
    }

    private function shortRests(): iterable
    {
        $ends = [];
        foreach ($this->of('rests', 'has rested') as $note) {
            $end = $ends["$note[path] $note[step]"] ??= $note['until'];
            if ($note['what'] === 'has rested' && $note['at'] < $end - 0.002) { // the node counts milliseconds
                yield "$note[path] has left \"$note[step]\" too early as job $note[id]";
            }
        }
    }

    private function halfDoneJobs(): iterable
    {
        $returned = array_column($this->of('returned'), 'path', 'id');
        $completed = array_diff_key(array_column($this->of('listed as completed'), 'path', 'id'), $returned);
        foreach ($this->of('stored') as ['path' => $path, 'id' => $storer]) {
            foreach (array_keys($completed, $path, true) as $id) {
                if (self::number($id) >= self::number($storer) && !$this->mayRunAgain($path, $storer, $id)) {
                    yield "$path is half done, and has completed as job $id";
                }
            }
        }
    }

    private function falseHandles(): iterable
    {
        $returned = [];
        foreach ($this->of('returned', 'reads completed') as ['what' => $what, 'path' => $path, 'id' => $id]) {
            if ($what === 'returned') {
                $returned[$id] = true;
            } elseif (!isset($returned[$id])) {
                yield "$path reads completed, but the handler of job $id has not returned";
            }
        }
    }

    /** Whether two jobs of one path may do the same work. */
    private function mayRunAgain(string $path, string $one, string $other): bool
    {
        $first = min(self::number($one), self::number($other));
        $second = max(self::number($one), self::number($other));
        if ($first === $second) {
            return false;
        }

        foreach ($this->actsOn($path, 'cancel', 'remove', 'remove many', 'restart', 'restart at rest') as $act) {
            $from = self::number($act['from']);
            if ($from < $second && ($act['what'] !== 'restart at rest' || $first < $from)) {
                return true;
            }
        }

        // As with any driver, a job that dies between its chain's next dispatch and its ack dispatches again.
        return $this->hasKills && $this->isLaravel && $this->plans[$path]['isChained'];
    }

    /** @return array<int, array> what the operator has done to a job or to one above it */
    private function actsOn(string $path, string ...$kinds): array
    {
        $leadsToIt = fn (string $above): bool => str_starts_with("$path.", "$above.");

        return array_filter(
            $this->of(...$kinds),
            fn (array $act, int $place): bool => array_filter($this->pathsOf($act, $place), $leadsToIt) !== [],
            ARRAY_FILTER_USE_BOTH,
        );
    }

    /** @return list<string> A removal of many may have met any job that had failed, also by the node's own doing. */
    private function pathsOf(array $act, int $place): array
    {
        if ($act['what'] !== 'remove many') {
            return $act['paths'];
        }

        $isEarlier = fn (int $other): bool => $other < $place;
        $failed = array_filter($this->of('failed', 'listed as failed'), $isEarlier, ARRAY_FILTER_USE_KEY);
        $unnoted = array_filter($this->plans, fn (array $plan): bool => $this->hasKills || $plan['timeouts'] > 0);

        return [...array_column($failed, 'path'), ...array_keys($unnoted)];
    }

    private function timeoutsAbove(string $path): int
    {
        return $this->plans[$path]['timeouts'] ?? 0;
    }

    /** @return array<int, array> in their order */
    private function of(string ...$kinds): array
    {
        $notes = array_replace([], ...array_values(array_intersect_key($this->notes, array_flip($kinds))));
        ksort($notes);

        return $notes;
    }

    /** Later jobs have higher numbers. */
    private static function number(string $id): int
    {
        return (int) explode('-', $id)[1];
    }
}
