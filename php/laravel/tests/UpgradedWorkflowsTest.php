<?php

declare(strict_types=1);

namespace Pogod\Laravel\Tests;

use App\Ledger;
use App\Part;
use App\Workflow;
use Illuminate\Support\Facades\Queue;
use Pogod\Laravel\Tests\Support\Project;
use Pogod\Laravel\Tests\Support\TestCase;
use Pogod\Steps\StepFailed;
use Pogod\Tests\ReleasedNode;
use RuntimeException;

/**
 * The node and the package of a release begin workflows, and those of this checkout end them.
 * RELEASED_PACKAGES names the release's checkout, and CURRENT_POGOD the program that takes over.
 */
final class UpgradedWorkflowsTest extends TestCase
{
    public function testWaitingSleepingAndFailedWorkflowsEnd(): void
    {
        $release = getenv('RELEASED_PACKAGES') ?: $this->markTestSkipped('make test-packages-across runs this.');
        ReleasedNode::isBefore('0.6') && $this->markTestSkipped('That release has no children.');
        $project = Project::installed()->onlyForJobs();
        $project->run('ln -sfn ' . escapeshellarg("$release/php/laravel") . ' vendor/pogod/laravel');
        $this->serve(2, [], $project);

        $this->dispatchWaiting();
        $this->dispatchAsleepAfterAFailedStep();
        $this->dispatchAsleepBetweenTries();
        dispatch(Workflow::of(['a' => new Part('kept'), 'b' => new Part('again', failsOnce: true)]));
        $project->await('all jobs rest', fn (): bool => count($this->jobs('delayed')) === 4
            && count($this->jobs('failed')) === 2
            && Queue::size() === 4);
        $this->assertSame(['completed failed'], Ledger::of('all'));

        $pogod = $this->upgrade();
        $this->server->run("$pogod php artisan queue:retry all");
        $this->server->run("$pogod queue run default --all --yes");
        $project->await('all jobs have ended', fn (): bool => count(Ledger::of('all')) === 3
            && Ledger::of('invoice')
            && Ledger::of('shipped'));

        $this->assertEqualsCanonicalizing(
            ['completed failed', '{"a":"kept","b":"again"}', '{"a":"early","b":"late"}'],
            Ledger::of('all'),
        );
        $this->assertEquals([
            'early' => ['succeed'],
            'kept' => ['succeed'],
            'again' => ['succeed', 'RuntimeException', 'succeed'],
            'card' => ['tried', 'tried'],
            'invoice' => ['RuntimeException: no funds'],
            'van' => ['tried', 'tried'],
            'shipped' => ['yes'],
            'failed' => ['ChildrenFailed'],
        ], array_diff_key(Ledger::all(), ['all' => 0, 'upgraded' => 0, 'mourner' => 0]));
    }

    private function dispatchWaiting(): void
    {
        $late = new Workflow(static function (Workflow $job): void {
            $job->sleep('rest', 3600);
            $job->result('late');
        });

        dispatch(Workflow::of(['a' => new Part('early'), 'b' => $late]));
    }

    /** The deployment also gives the step another try, which must not charge an order that gets an invoice. */
    private function dispatchAsleepAfterAFailedStep(): void
    {
        dispatch(new Workflow(static function (Workflow $job): void {
            $charge = static fn () => Ledger::add('card', 'tried') ?? throw new RuntimeException('no funds');
            try {
                $job->tryStep('card', $charge, Ledger::of('upgraded') ? 3 : 2);
            } catch (StepFailed $e) {
                $job->sleep('grace', 3600);
                Ledger::add('invoice', $e->getPrevious()::class . ': ' . $e->getPrevious()->getMessage());
            }
        }));
    }

    private function dispatchAsleepBetweenTries(): void
    {
        dispatch(new Workflow(static function (Workflow $job): void {
            $ship = static fn () => Ledger::add('van', 'tried') ?? throw_unless(Ledger::of('upgraded'));
            $job->tryStep('van', $ship, 2, 3600);
            Ledger::add('shipped', 'yes');
        }));
    }

    /** Returns the command of the new program. */
    private function upgrade(): string
    {
        $pogod = escapeshellarg(getenv('CURRENT_POGOD'));
        $this->server->kill();
        $this->project->run('ln -sfn ' . escapeshellarg(dirname(__DIR__)) . ' vendor/pogod/laravel');
        Ledger::add('upgraded', 'yes');

        $this->server->start("$pogod serve");
        $level = fn (): int => json_decode($this->server->run("$pogod status --json"))->raft->feature_level;
        $this->project->await('the feature level has risen', fn (): bool => $level() > 5);

        return $pogod;
    }
}
