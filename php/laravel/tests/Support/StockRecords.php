<?php

declare(strict_types=1);

namespace Pogod\Laravel\Tests\Support;

/** What the database driver has recorded for CompareTest. Two processes of a run need that, and the first plays it. */
final class StockRecords
{
    public readonly string $path;

    /** Whether this process is to play. It then has the lock as long as this object lives. */
    public readonly bool $areOwn;

    /** @var resource */
    private mixed $lock;

    public function __construct()
    {
        $this->path = dirname(getenv('SCRATCH')) . '/records';
        $this->lock = fopen("$this->path.lock", 'ce');
        $this->areOwn = !$this->areBeingPlayed() && !is_file($this->path);
    }

    /** Whether another process is still at it. */
    public function areBeingPlayed(): bool
    {
        return !flock($this->lock, LOCK_EX | LOCK_NB);
    }
}
