<?php

declare(strict_types=1);

namespace Pogod\Laravel\Tests;

use App\Ledger;
use App\Step;
use App\Workflow;
use Closure;
use Illuminate\Queue\Events\JobFailed;
use Illuminate\Queue\Events\JobRetryRequested;
use Illuminate\Queue\Failed\FileFailedJobProvider;
use Illuminate\Support\Facades\Artisan;
use Illuminate\Support\Facades\Event;
use Illuminate\Support\Facades\Queue;
use LogicException;
use PHPUnit\Framework\Attributes\Group;
use PHPUnit\Framework\Attributes\TestWith;
use Pogod\Laravel\Payload\RawPayload;
use Pogod\Laravel\Queue\RetryCommand;
use Pogod\Laravel\Tests\Support\StepsTestCase;
use Pogod\Laravel\Tests\Support\Workers;
use Pogod\Steps\ChildrenFailed;
use Pogod\Steps\StepFailed;
use RuntimeException;
use Symfony\Component\Console\Input\ArrayInput;
use Symfony\Component\Console\Output\NullOutput;

/** A retry by hand renews the failure that has ended a job, and none that the job has got over. */
#[Group(Workers::ANY)]
final class RetriedFailuresTest extends StepsTestCase
{
    #[TestWith([false])]
    #[TestWith([true])]
    public function testAFailureThatLeavesTheHandlerIsRenewed(bool $isWrapped): void
    {
        $this->serve(workers: 0);
        dispatch(new Workflow(static function (Workflow $job) use ($isWrapped): void {
            try {
                $ship = static fn () => [Ledger::add('tries', 'ship'), throw new RuntimeException('no van')];
                $job->tryStep(str_repeat('ship', 60), $ship, tries: 1);
            } catch (StepFailed $e) {
                $job->note('alert');

                throw $isWrapped ? new LogicException('wrapped', previous: $e) : $e;
            }
        }, tries: 1));
        $this->work();

        Artisan::call('queue:retry all');
        $this->work();
        $this->assertSame([['ship', 'ship'], ['alert']], [Ledger::of('tries'), Ledger::of('steps')]);
    }

    public function testAFailureStaysAfterASignalThatCameBeforeIt(): void
    {
        $this->serve(workers: 0);
        $job = new Workflow(static function (Workflow $job): void {
            try {
                $card = static fn () => [Ledger::add('tries', 'card'), throw new RuntimeException('declined')];
                $job->tryStep('card', $card, tries: 1);
            } catch (StepFailed) {
                $job->waitFor('transfer');
            }
            Ledger::add('finished', json_encode($job->finishedSteps()));

            throw new RuntimeException('no van');
        }, tries: 1);
        Workers::client()->signal('default', Queue::push($job), 'transfer');
        $this->work();

        Artisan::call('queue:retry all');
        $this->work();
        $this->assertSame([['card'], ['[]', '[]']], [Ledger::of('tries'), Ledger::of('finished')]);
    }

    #[TestWith([true])]
    #[TestWith([false])]
    public function testRetryOfAllLeavesOutAHandledChild(bool $isDefault): void
    {
        $this->serve(workers: 0);
        if (!$isDefault) {
            $this->useFileOfFailedJobs();
        }
        $parent = new Workflow(static function (Workflow $job): void {
            try {
                $job->all('card', $job->children);
            } catch (ChildrenFailed) {
                $job->note('invoice');
            }
        });
        $parent->children = [new Workflow(static fn (Workflow $job) => $job->fail())];
        dispatch($parent);
        $this->work(3);

        foreach (['all', '--queue=default'] as $which) {
            Artisan::call("queue:retry $which");
            $this->assertStringContainsString('is left out', Artisan::output());
        }
        $this->assertSame([], $this->jobs('ready'));

        Artisan::call('queue:retry', ['id' => app('queue.failer')->all()[0]->id]);
        $this->assertCount(1, $this->jobs('ready'));
    }

    public function testAWrappedFailureEndsAJobBeforeItsDeadlineAndIsRenewed(): void
    {
        $this->serve(workers: 0);
        dispatch(new Workflow(static function (Workflow $job): void {
            try {
                $job->tryStep('ship', static fn () => throw_if($job::isFirst('ship'), 'no van'), tries: 1);
            } catch (StepFailed $e) {
                $job->note('alert');

                throw new LogicException('wrapped', previous: $e);
            }
        }, retryUntil: now()->addHour(), backoff: 7200));
        $this->work();
        $this->assertCount(1, $this->jobs('failed'));

        Artisan::call('queue:retry all');
        $this->work();
        $this->assertSame([['called', 'called'], []], [Ledger::of('ship'), $this->jobs('failed')]);
    }

    #[TestWith([false])]
    #[TestWith([true])]
    public function testTwoRetriesAtOncePushOneCopyOfARow(bool $hasSteps): void
    {
        $this->serve(workers: 0);
        $this->useFileOfFailedJobs();
        dispatch($hasSteps ? new Workflow(static fn (Workflow $job) => $job->fail()) : new Step('job', 'fail'));
        $this->work();

        // The other command comes between this one's look at the row and its push.
        Event::listen(JobRetryRequested::class, function (): void {
            Event::forget(JobRetryRequested::class);
            $this->retryAndEndCopy();
        });
        Artisan::call('queue:retry all --from-start');

        $this->assertSame([[], []], [$this->jobs('ready'), app('queue.failer')->all()]);
    }

    public function testTwoRetriesAtOncePushOneCopyOfAJobWithASignalKey(): void
    {
        $this->serve(workers: 0);
        dispatch(new Workflow(static fn (Workflow $job) => $job->fail(), key: 7));
        $this->work();

        // A changed job needs a copy.
        Event::listen(static function (JobRetryRequested $event): void {
            $event->job->payload = RawPayload::with($event->job->payload, 'changed', true);
        });

        // The command reads this option between its last look at the job and its push.
        $input = new class (['id' => ['all'], '--from-start' => true]) extends ArrayInput {
            public Closure $meanwhile;

            public function getOption(string $name): mixed
            {
                $name === 'from-start' && ($this->meanwhile)();

                return parent::getOption($name);
            }
        };
        $input->meanwhile = $this->retryAndEndCopy(...);
        self::runRetry($input);

        $this->assertSame([[], []], [$this->jobs('ready'), $this->jobs('failed')]);
    }

    private function retryAndEndCopy(): void
    {
        self::runRetry(new ArrayInput(['id' => ['all'], '--from-start' => true]));
        $this->assertSame(1, Queue::clear('default'));
    }

    private static function runRetry(ArrayInput $input): void
    {
        $command = new RetryCommand();
        $command->setLaravel(app());
        $command->run($input, new NullOutput());
    }

    private function useFileOfFailedJobs(): void
    {
        $failer = new FileFailedJobProvider(storage_path('failed.json'));
        app()->instance('queue.failer', $failer);
        app()->extend('queue.failer', fn () => $failer);
        Queue::failing(fn (JobFailed $e) => $failer->log('pogod', 'default', $e->job->getRawBody(), $e->exception));
    }
}
