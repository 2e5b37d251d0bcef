<?php

declare(strict_types=1);

namespace Pogod\Symfony\Tests;

use PHPUnit\Framework\Attributes\Group;
use Pogod\Symfony\Tests\Support\Databases;
use Pogod\Symfony\Tests\Support\Project;
use Pogod\Symfony\Tests\Support\TestCase;

final class CheckTest extends TestCase
{
    #[Group('jobs')]
    public function testARightSetUpGetsAFewLinesAndKeepsNothing(): void
    {
        $this->serve(1, ['[queue]' => "[queue]\nmax_completed = 10"]);
        $this->project->evaluate('$bus->dispatch(new App\Task("first"));', $this->server->env);
        $before = $this->awaitJobs(1, 'completed');
        $this->project->await('all are polled', fn () => !str_contains($this->check('--skip=probe'), 'No worker'));

        $said = $this->console('pogod:check');
        $this->assertMatchesRegularExpression('/"default", "hasty"\.\nok +probe +A job has run.*^ok +files/ms', $said);
        $this->assertLessThan(9, substr_count($said, "\n"));
        $states = ['ready', 'delayed', 'reserved', 'failed', 'completed'];
        $this->assertSame([[], [], [], [], $before], array_map($this->jobs(...), $states));
        $this->assertSame([], glob("{$this->project->dir}/var/.pogod*"));

        $this->assertStringContainsString('The digest of APP_SECRET is', $this->check('', ['APP_SECRET' => 'other']));
    }

    public function testASettingThatIsNotUnderstoodStopsTheWorker(): void
    {
        $this->project = Project::installed('reports');
        $this->serve(0);
        $env = ['JOB_LOG' => 'loud', 'POGOD_SIMPLE_HTTP' => 'please'] + $this->server->env;
        $named = '%Apogod.job_log is not understood%APOGOD_SIMPLE_HTTP is not understood%A';

        $this->assertStringMatchesFormat($named, $this->check('--skip=probe', $env));
        $consume = 'console messenger:consume async -v --memory-limit=1 --sleep=0.01 2>&1 || echo stopped';
        $said = $this->project->run($consume, $env);
        $this->assertStringMatchesFormat('%Adoes not start: pogod.job_log%APOGOD_SIMPLE_HTTP%Astopped%w', $said);
    }

    public function testItProbesAgainIfAWorkerHasNotRestartedYet(): void
    {
        $this->serve(0);
        $consume = 'setpriv --pdeathsig KILL console messenger:consume async --sleep=0.05';
        $this->project->start("sh -c 'APP_SECRET=old $consume --limit=1 && exec $consume'");
        $isServed = fn (): bool => !str_contains($this->check('--skip=probe'), 'takes the jobs of "default"');
        $this->project->await('the old worker has asked for a job', $isServed);

        $said = $this->console('pogod:check --skip=workers');
        $this->assertStringMatchesFormat('%Awith the same settings%AAnother worker differed%AAPP_SECRET%A', $said);
    }

    public function testItNamesTheMistakesOfAMove(): void
    {
        $this->project = Project::installed('outbox', 'move');
        $this->project->write('config/packages/left.yaml', 'framework: {messenger: {
            transports: {mail: "pogod://mail", mail_old: "doctrine://plain?queue_name=before"},
            routing: {App\Nightly: old}}}');
        $this->project->write('src/Nightly.php', '<?php namespace App;
            #[\Symfony\Component\Scheduler\Attribute\AsPeriodicTask("1 day")]
            class Nightly { function __invoke() {} }');
        $this->project->run('rm -r var/cache && pogod php bin/console cache:warmup');
        $this->serve();
        $env = ['DATABASE_PLAIN' => json_encode(Databases::create('sqlite'))] + $this->server->env;
        $send = '$transports->get("old")->send(new Symfony\Component\Messenger\Envelope(new App\Task("waits")));';
        $this->project->evaluate($send, $env);

        $found = '%Afor "old" still go%A\'App\Nightly\':%Ahas no table%A"plain"]}%Aqueues = [%S"mail"%Anowhere%A';
        $said = $this->check('--skip=probe', $env);
        $this->assertStringMatchesFormat("{$found}The check has failed%A", $said);
        $this->assertStringContainsString('pogod:move mail_old mail', $said);

        $dryRun = $this->project->run('console pogod:move mail_old mail --dry-run 2>&1', $env);
        $this->assertStringMatchesFormat("{$found}QUEUE%A", $dryRun);
    }

    public function testItDoesNotAskForAVariableThatIsSet(): void
    {
        $this->serve(0);
        $this->project->write('config/packages/messenger.yaml', 'framework: {messenger: {transports: {a: "sync://"}}}');
        $this->project->run('rm -r var/cache');
        $with = fn (string $dsn): string => $this->check('--skip=probe', ['MESSENGER_TRANSPORT_DSN' => $dsn]);

        $this->assertStringContainsString('Write in .env.local: MESSENGER_TRANSPORT_DSN', $with('sync://'));
        $this->assertStringContainsString('Add to the transports in config/packages', $with('pogod://default'));
    }

    private function check(string $arguments, array $env = []): string
    {
        return $this->project->run("console pogod:check $arguments 2>&1 || :", $env + $this->server->env);
    }
}
