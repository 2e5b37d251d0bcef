<?php

declare(strict_types=1);

namespace Pogod\Laravel\Steps;

use Pogod\Laravel\Current\CurrentJob;
use Pogod\Laravel\Node;
use Pogod\Laravel\Pushes\DroppedJob;

/**
 * A list in pogod's store, by which a step tells the job's next attempt what it has left half done.
 *
 * @internal
 */
final class Notes
{
    /** Seconds for which a note waits for the next attempt. A later one could record a dropped job twice. */
    private const REMEMBER_FOR = DroppedJob::REMEMBER_FOR;

    /** The notes have this, and a number from 0 on, as their keys. */
    private readonly string $prefix;

    /** @var list<array<string, mixed>> */
    private array $notes = [];

    private int $next = 0;
    private bool $isRead = false;

    /** They are under the job's UUID, which a retry keeps. */
    public function __construct(string $kind, CurrentJob $job)
    {
        $this->prefix = "pogod:$kind:" . ($job->uuid() ?? $job->getJobId()) . ':';
    }

    /** @return list<array<string, mixed>> those of earlier attempts, and then those of this one */
    public function all(): array
    {
        while (!$this->isRead) {
            $text = Node::store()->get($this->prefix . $this->next);
            $this->isRead = $text === null;
            if ($text !== null) {
                $this->notes[] = json_decode($text, true);
                $this->next++;
            }
        }

        return $this->notes;
    }

    /**
     * It overwrites none, because an attempt that has lost its job may be writing too.
     *
     * @param array<string, mixed> $note
     */
    public function add(array $note): void
    {
        $this->notes[] = $note;
        $text = json_encode($note, JSON_THROW_ON_ERROR);
        do {
            $key = $this->prefix . $this->next;
            $isAdded = Node::store()->add($key, $text, self::REMEMBER_FOR);
            $this->next++;
        } while (!$isAdded);
    }

    public function clear(): void
    {
        if ($this->notes) {
            $this->notes = [];
            $this->next = 0;
            Node::store()->clear($this->prefix);
        }
    }
}
