<?php

declare(strict_types=1);

namespace Pogod\Tests;

use Pogod\Tests\Support\RemoteCoreTestCase;

/** Jobs without a time-out, in a worker that has no supervisor. */
final class RemoteCoreRenewalTest extends RemoteCoreTestCase
{
    private const NO_TIMEOUT = ['timeout' => 365 * 86400];

    public function testLeaseIsRenewedAndOnlyAJobThatWasTakenIsEnded(): void
    {
        $this->serve();
        pogo_queue_push_many('taken', ['taken'], self::NO_TIMEOUT);
        pogo_queue_push_many('failed', ['failed'], self::NO_TIMEOUT);
        $code = 'Worker::run(function (Job $job) use ($note) {
            $note($job->payload === "failed" ? $job->fail() : 1);
            sleep(180);
        });';
        $withoutPcntl = '-d disable_functions=' . implode(',', get_extension_funcs('pcntl'));
        $failed = $this->start($code, ['POGOD_QUEUES' => 'failed']);
        $taken = $this->start($code, ['POGOD_QUEUES' => 'taken'], $withoutPcntl);
        $this->assertSame([1, 1], $this->notes(2));

        [$job] = $this->jobs('taken', 'reserved');
        $this->assertLessThanOrEqual(time() + 45, strtotime($job['lease_ends_at']));
        $this->dir->write('drop-POST-touch', '');
        $isRenewed = fn (): bool => $this->jobs('taken', 'reserved')[0]['lease_ends_at'] > $job['lease_ends_at'];
        $this->dir->await('it is renewed', $isRenewed);

        $this->server->run("pogod queue free taken {$job['id']} --yes");
        $this->dir->await('the worker is gone', fn () => !$taken->isRunning());
        $this->assertStringContainsString('taken from it', $this->dir->read('processes.log'));
        $this->assertTrue($failed->isRunning());
    }

    /** So Laravel's worker treats a job without a limit that was pushed with a lease, as by the package of 0.7. */
    public function testTouchThatEndsTheTimeoutMakesTheLeaseARenewedOne(): void
    {
        $this->serve();
        pogo_queue_push_many('default', ['old'], ['timeout' => 3600]);
        $this->start('Worker::run(function (Job $job) use ($note) {
            $note($job->touch(365 * 86400));
            sleep(180);
        });');
        $this->notes(1);

        $end = fn (): string => $this->jobs('default', 'reserved')[0]['lease_ends_at'];
        $first = $end();
        $this->assertLessThanOrEqual(time() + 45, strtotime($first));
        $this->dir->await('it is renewed', fn (): bool => $end() > $first);
    }

    public function testWorkerThatCannotRenewRefusesOnlySuchAJob(): void
    {
        $this->serve();
        pogo_queue_push_many('default', ['without'], self::NO_TIMEOUT);
        pogo_queue_push('default', 'with');

        $this->start('Worker::run(fn (Job $job) => $note($job->payload));', flags: '-d disable_functions=proc_open');

        $this->assertSame(['with'], $this->notes(1));
        $this->assertSame(['without' => 0], array_column($this->jobs('default', 'delayed'), 'attempts', 'payload'));
        $this->assertStringContainsString('Allow proc_open()', $this->dir->read('processes.log'));
    }
}
