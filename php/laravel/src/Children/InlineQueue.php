<?php

declare(strict_types=1);

namespace Pogod\Laravel\Children;

use Illuminate\Queue\SyncQueue;

/**
 * The sync driver for one child. Laravel's own does not tell what has become of a job, and may wait for a commit.
 *
 * @internal
 */
final class InlineQueue extends SyncQueue
{
    private InlineChild $child;

    public static function run(object $job): InlineChild
    {
        $queue = new self();
        $queue->setContainer(app());
        $queue->setConnectionName('sync');
        // @mago-expect analysis:invalid-argument Laravel's docblock omits objects
        $queue->push($job);

        return $queue->child;
    }

    protected function resolveJob(mixed $payload, mixed $queue): InlineChild
    {
        $this->child = new InlineChild($this->container, $payload, $this->connectionName, $queue);

        return $this->child;
    }

    protected function shouldDispatchAfterCommit(mixed $job): bool
    {
        return false;
    }
}
