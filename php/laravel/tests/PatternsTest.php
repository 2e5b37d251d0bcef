<?php

declare(strict_types=1);

namespace Pogod\Laravel\Tests;

use App\Ledger;
use App\Step;
use Illuminate\Support\Facades\Queue;
use PHPUnit\Framework\Attributes\Group;
use Pogod\Laravel\Tests\Support\TestCase;
use Pogod\Laravel\Tests\Support\Workers;

/** Workers whose list of queues has "tenant-*". */
#[Group(Workers::ANY)]
final class PatternsTest extends TestCase
{
    public function testNewQueueIsServedBesideAFlood(): void
    {
        $this->serve(workers: 1, tomlChanges: ['queues = ["default"]' => 'queues = ["default", "tenant-*"]']);
        Queue::bulk(array_map(fn (int $n) => new Step("flood $n", 'wait'), range(1, 40)), '', 'tenant-big');
        $this->project->await('the flood runs', fn () => Ledger::of('flood 1'));

        Queue::pushOn('tenant-new', new Step('new', 'fail'));
        Ledger::add('gate', 'open');
        $this->awaitEmptyQueues();

        $this->assertSame(['flood 1', 'gate', 'new', 'flood 2'], array_slice(array_keys(Ledger::all()), 0, 4));
        $this->assertCount(1, $this->jobs('failed', 'tenant-new'));
        $this->assertSame(['tenant-new'], array_column(app('queue.failer')->all(), 'queue'));
        $this->assertStringNotContainsString('*', $this->server->run('pogod queue ls'));
    }

    public function testQueueWorkKeepsThePlacesOfItsList(): void
    {
        $this->serve(workers: 0);
        foreach (['low', 'tenant-a 1', 'tenant-a 2', 'tenant-a 3', 'tenant-b 1', 'tenant-b 2', 'high', 'x'] as $job) {
            Queue::pushOn(strtok($job, ' '), new Step($job));
        }
        $this->artisan("queue:work --stop-when-empty '--queue=high,tenant-*,low'");

        $this->assertSame(
            ['high', 'tenant-a 1', 'tenant-b 1', 'tenant-a 2', 'tenant-b 2', 'tenant-a 3', 'low'],
            array_keys(Ledger::all()),
        );
    }
}
