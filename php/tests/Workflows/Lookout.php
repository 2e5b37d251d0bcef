<?php

declare(strict_types=1);

namespace Pogod\Tests\Workflows;

use Pogod\Client;
use Pogod\Tests\Directory;

/** Reads what a user can read of a round's jobs, and adds that to the notes of Player. */
final class Lookout
{
    private readonly Client $client;

    /** @var array<string, true> the ids and states that the notes have */
    private array $noted = [];

    public function __construct(
        private readonly Directory $project,
        private readonly Framework $framework,
        public readonly Plans $plans,
    ) {
        $this->client = new Client();
    }

    /** @return list<object> as pogod lists them, the newest first, each with its path */
    public function jobs(string ...$states): array
    {
        $jobs = [];
        foreach (Plans::QUEUES as $queue) {
            foreach ($states as $state) {
                array_push($jobs, ...json_decode($this->client->list($queue, $state, 1000))->jobs ?? []);
            }
        }

        $jobs = array_filter($jobs, fn (object $job): bool => !isset($job->dead_letter));
        foreach ($jobs as $job) {
            $job->path = substr(current(preg_grep('/^handle:/', $job->tags)), strlen('handle:'));
        }
        $jobs = array_filter($jobs, fn (object $job): bool => isset($this->plans->all[$job->path]));
        array_map($this->noteListed(...), $jobs);
        usort($jobs, fn (object $a, object $b): int => strtotime($b->ended_at ?? '') <=> strtotime($a->ended_at ?? ''));

        return $jobs;
    }

    /** How many jobs are in those states. Symfony's failure transport and the marks have no workers. */
    public function count(string ...$gauges): int
    {
        $queues = array_column(json_decode($this->client->status())->queues, null, 'queue');
        unset($queues['failed'], $queues['marks']);

        return array_sum(array_map(fn (string $gauge): int => array_sum(array_column($queues, $gauge)), $gauges));
    }

    public function readHandle(string $path): void
    {
        $status = $this->framework->statusOf($path);
        if ($status->isCompleted()) {
            $this->note(['what' => 'reads completed', 'path' => $path, 'id' => $status->id]);
        }
    }

    public function lookAtEnds(): void
    {
        $this->jobs('failed', 'completed');
        array_map($this->readHandle(...), array_keys($this->plans->all));
    }

    /** An id that is later than those of all jobs so far. */
    public function mark(): string
    {
        return json_decode($this->client->push('marks', ''))->id;
    }

    public function note(array $note): void
    {
        file_put_contents("{$this->project->dir}/played/notes", json_encode($note) . "\n", FILE_APPEND | LOCK_EX);
    }

    /** @return list<array> */
    public function notes(): array
    {
        $lines = explode("\n", $this->project->read('played/notes'), -1);

        return array_map(fn (string $line): array => json_decode($line, true), $lines);
    }

    private function noteListed(object $job): void
    {
        $state = $job->stopped ? 'stopped' : $job->state;
        if (!isset($this->noted["$job->id $state"])) {
            $this->noted["$job->id $state"] = true;
            $this->note(['what' => "listed as $state", 'path' => $job->path, 'id' => $job->id]);
        }
    }
}
