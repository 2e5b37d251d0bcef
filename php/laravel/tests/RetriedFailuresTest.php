<?php

declare(strict_types=1);

namespace Pogod\Laravel\Tests;

use App\Ledger;
use App\Workflow;
use Illuminate\Queue\Events\JobFailed;
use Illuminate\Queue\Failed\FileFailedJobProvider;
use Illuminate\Support\Facades\Artisan;
use Illuminate\Support\Facades\Queue;
use LogicException;
use PHPUnit\Framework\Attributes\Group;
use PHPUnit\Framework\Attributes\TestWith;
use Pogod\Laravel\Tests\Support\StepsTestCase;
use Pogod\Laravel\Tests\Support\Workers;
use Pogod\Steps\ChildrenFailed;
use Pogod\Steps\StepFailed;
use RuntimeException;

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
            $failer = new FileFailedJobProvider(storage_path('failed.json'));
            app()->instance('queue.failer', $failer);
            app()->extend('queue.failer', fn () => $failer);
            Queue::failing(fn (JobFailed $e) => $failer->log('pogod', 'default', $e->job->getRawBody(), $e->exception));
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
}
