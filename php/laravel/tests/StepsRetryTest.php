<?php

declare(strict_types=1);

namespace Pogod\Laravel\Tests;

use App\Journey;
use App\Ledger;
use Illuminate\Queue\Events\JobFailed;
use Illuminate\Queue\Events\JobRetryRequested;
use Illuminate\Queue\Failed\FileFailedJobProvider;
use Illuminate\Support\Facades\Artisan;
use Illuminate\Support\Facades\Event;
use Illuminate\Support\Facades\Queue;
use PHPUnit\Framework\Attributes\Group;
use PHPUnit\Framework\Attributes\TestWith;
use Pogod\Laravel\Tests\Support\StepsTestCase;
use Pogod\Laravel\Tests\Support\Workers;
use RuntimeException;

/** No way to retry a job does its finished steps again, unless it is asked to. */
#[Group(Workers::ANY)]
final class StepsRetryTest extends StepsTestCase
{
    #[TestWith([true])]
    #[TestWith([false])]
    public function testRetryKeepsTheSteps(bool $isDefault): void
    {
        $this->failOnce($isDefault);

        $this->retry('all');
        $this->assertSame(['charge'], Ledger::of('steps'));
        $this->retry('all --from-start');
        $this->assertSame(['charge', 'charge'], Ledger::of('steps'));
        $this->assertSame([3, 1, 1], [
            count(Ledger::of('failed')),
            count($this->jobs('failed')),
            count(app('queue.failer')->all()),
        ]);
    }

    public function testEachAttemptNamesTheStepThatHasThrown(): void
    {
        $this->serve(workers: 1);
        $handler = static function (Journey $job): void {
            $job->step('charge', static fn () => throw new RuntimeException('declined'));
        };
        dispatch(new Journey($handler, tries: 2));

        $this->project->await('the job has failed', fn () => $this->jobs('failed') !== []);
        $history = $this->jobs('failed')[0]['history'];
        $this->assertSame(['charge', 'charge'], array_column($history, 'failed_step'));
    }

    public function testNeitherAReleaseNorACaughtExceptionNamesAStep(): void
    {
        $this->serve(workers: 1);
        $handler = static function (Journey $job): void {
            rescue(static fn () => $job->step('optional', static fn () => throw new RuntimeException('no')));
            $job->step('ship', static fn () => $job->attempts() === 1 ? $job->release() : null);

            throw new RuntimeException('outside any step');
        };
        dispatch(new Journey($handler, tries: 2));

        $this->project->await('the job has failed', fn () => $this->jobs('failed') !== []);
        $history = $this->jobs('failed')[0]['history'];
        $this->assertSame(['released', 'failed'], array_column($history, 'outcome'));
        $this->assertSame([], array_column($history, 'failed_step'));
    }

    public function testRetryIsRefusedWhereOnlyACopyIsPossible(): void
    {
        $this->failOnce(isDefault: false);
        $refusal = fn () => $this->thrownBy(fn () => Artisan::call('queue:retry all'))->getMessage();

        $other = Queue::push(new Journey(key: 1));
        $this->assertStringContainsString('key', $refusal());
        Workers::client()->delete('default', $other);

        $copy = fn () => Queue::pushRaw($this->jobs('failed')[0]['payload']); // as a package's own command does
        $this->assertStringContainsString('would do its finished steps again', $this->thrownBy($copy)->getMessage());

        Event::listen(fn (JobRetryRequested $event) => $event->job->payload = json_encode($event->payload() + [1]));
        $this->assertStringContainsString('would do its finished steps again', $refusal());

        Workers::client()->purgeFailed('default');
        $this->assertStringContainsString('its steps are unknown', $refusal());
        $this->assertSame([0, 1], [Queue::size(), count(app('queue.failer')->all())]);

        $this->retry('all --from-start');
        $this->assertSame(['charge', 'charge'], Ledger::of('steps'));
    }

    public function testJobThatAListenerGivesAnotherQueueIsNotLost(): void
    {
        $this->failOnce(isDefault: true);
        Event::listen(fn (JobRetryRequested $event) => $event->job->queue = 'other');

        Artisan::call('queue:retry all');
        $this->assertStringContainsString('stays in [default]', Artisan::output());
        $this->work();
        $this->assertSame([['charge'], 2], [Ledger::of('steps'), count(Ledger::of('failed'))]);

        Artisan::call('queue:retry all --from-start');
        $this->assertSame([1, []], [Queue::size('other'), $this->jobs('failed')]);
    }

    #[TestWith([true])]
    #[TestWith([false])]
    public function testAnotherQueueAndPayloadDoNotRepeatTheSteps(bool $isDefault): void
    {
        $this->failOnce($isDefault);
        Event::listen(function (JobRetryRequested $event): void {
            [$event->job->queue, $event->job->payload] = ['other', json_encode($event->payload() + [1])];
        });

        $refusal = $this->thrownBy(fn () => Artisan::call('queue:retry all'))->getMessage();

        $this->assertStringContainsString('would do its finished steps again', $refusal);
        $this->assertSame([0, 1], [Queue::size('other'), count($this->jobs('failed'))]);
    }

    public function testCopyThatIsDroppedForItsKeyLeavesTheRecord(): void
    {
        $this->failOnce(isDefault: false);
        Workers::client()->purgeFailed('default');
        Queue::push(new Journey(key: 1));

        $refusal = $this->thrownBy(fn () => Artisan::call('queue:retry all --from-start'));
        $this->assertStringContainsString('[App\Journey:1]', $refusal->getMessage());
        $this->assertCount(1, app('queue.failer')->all());
    }

    private function failOnce(bool $isDefault): void
    {
        $this->serve(workers: 0);
        if (!$isDefault) {
            $failer = new FileFailedJobProvider(storage_path('failed.json'));
            app()->instance('queue.failer', $failer);
            app()->extend('queue.failer', fn () => $failer);
            Queue::failing(fn (JobFailed $e) => $failer->log('pogod', 'default', $e->job->getRawBody(), $e->exception));
        }

        dispatch(new Journey(static fn (Journey $job) => [$job->note('charge'), $job->fail()], key: 1));
        $this->work();
    }

    private function retry(string $arguments): void
    {
        Artisan::call("queue:retry $arguments");
        $this->work();
    }
}
