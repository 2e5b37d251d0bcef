<?php

declare(strict_types=1);

namespace Pogod\Symfony\Tests;

use PHPUnit\Framework\Attributes\Group;
use Pogod\Symfony\Tests\Support\Project;
use Pogod\Symfony\Tests\Support\TestCase;

/** An idle messenger:consume waits at the node. */
#[Group('jobs')]
final class IdleWorkerTest extends TestCase
{
    /** Its sleep is so long that only a message or a signal can end it. With "memory", block_for does not count. */
    public function testMessageOfAnyTransportWakesItAndASignalStopsIt(): void
    {
        $this->project = Project::installed('remote');
        $this->serve(0);
        $worker = $this->project->start('console messenger:consume async memory low --sleep=3600');

        foreach (['async', 'low', 'async'] as $i => $transport) {
            $this->sendTo($transport, "Task('$i')");
            $this->project->await('it is done', fn () => $this->project->ledger("done $i"));
        }
        usleep(100_000);

        $this->assertSame(0, $worker->stop(15));
    }
}
