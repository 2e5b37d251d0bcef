<?php

declare(strict_types=1);

namespace Pogod\Laravel\Tests;

use App\Step;
use Illuminate\Support\Facades\Queue;
use Pogod\Laravel\Node;
use Pogod\Laravel\Schedule\RemoteRun;
use Pogod\Laravel\Tests\Support\MoveTestCase;
use Pogod\Laravel\Tests\Support\Project;
use Pogod\Laravel\Tests\Support\Workers;
use Pogod\Node\TaskReport;
use Pogod\Scheduled\RemoteScheduler;
use Pogod\Tests\Server;
use Pogod\Tests\Support\PlainPhp;

/** Each mistake is made once, on a set-up that is right otherwise. */
final class CheckTest extends MoveTestCase
{
    private const ONLY_SETTINGS = '--skip=probe,scheduler';

    public function testARightSetUpGetsAFewLinesAndKeepsNothing(): void
    {
        $this->serve(1, ["[queue]\n" => "[queue]\nmax_completed = 10\n"]);
        $state = fn (): array => [
            $this->project->run('find storage -type f -not -path "*/cache/*" | sort'),
            array_column(json_decode(pogo_queue_status())->queues, 'queue'),
            array_map($this->jobs(...), ['ready', 'delayed', 'reserved', 'failed', 'completed']),
            json_decode($this->server->run('pogod status --json'))->kv->values->keys,
        ];
        $before = $state();

        foreach (['pogod php', PlainPhp::command()] as $php) {
            $said = $this->server->run("$php artisan pogod:check");
            $this->assertMatchesRegularExpression('/^ok +probe +A job has run as .*^ok +files/ms', $said);
            $this->assertLessThan(9, substr_count($said, "\n"));
        }
        $this->assertSame($before, $state());

        $this->assertSays(2, 'no topic "all"', '--skip=all');
        $this->assertSays(2, 'takes seconds', '--wait=soon');
        $this->assertSays(2, 'no connection [x]', '--from=x');
    }

    public function testItNamesQueuesAndConnectionsThatAreLeftBehind(): void
    {
        $this->serveBeside('redis', workers: 1);
        Queue::connection('old')->push(new Step('waits'), queue: 'mail');
        pogo_queue_push('reports', 'x', 3600);
        $this->project->write('config/horizon.php', '<?php return ["environments" => ["*" => [
            "one" => ["connection" => "old", "queue" => ["default", "imports"]]]]];');

        $found = ['queues = ["imports", "mail", "reports"]', 'POGOD_REPLACES=old,redis'];
        $this->assertSays(1, [...$found, 'pogod:move old pogod'], self::ONLY_SETTINGS);
        [$status, $said] = $this->move('old pogod --dry-run');
        $this->assertSame(0, $status);
        $this->assertStringMatchesFormat("%A$found[1]%A$found[0]%AQUEUE%A", $said);

        $this->project->start("sh -c 'while sleep 1; do :; done' artisan horizon");
        $this->assertSays(1, 'Horizon still runs', self::ONLY_SETTINGS, ['POGOD_REPLACES' => 'old']);

        $this->project->run('rm config/horizon.php');
        $this->assertSays(1, 'Jobs are left in the former', self::ONLY_SETTINGS);
        $this->assertSays(1, ['"olde"', 'QUEUE_CONNECTION=pogod'], self::ONLY_SETTINGS, [
            'POGOD_REPLACES' => 'olde', 'QUEUE_CONNECTION' => 'sync',
        ]);

        Queue::connection('old')->clear('mail');
        pogo_queue_clear('reports');
        $replaced = ['POGOD_REPLACES' => 'old,redis'];
        $this->assertSays(0, '"pogod", "redis", "old" go to pogod', self::ONLY_SETTINGS, $replaced);
        $this->assertSays(1, ['pogod is "pogod" for jobs, and "redis,old,pogod" for', 'queue:restart'], '', $replaced);

        pogo_queue_pause('default');
        pogo_queue_pause('default', name: 'Wild');
        $this->assertStringMatchesFormat(
            '%Apaused, so their jobs wait: "default"%Apaused in "default", so their jobs wait: "Wild"%A',
            $this->move('old pogod')[1],
        );
        $this->assertStringContainsString('"default" is paused', $this->move('pogod old --dry-run')[1]);
    }

    public function testItNamesWhatARollbackNoLongerTakesBack(): void
    {
        $this->serveBeside('sqlite', workers: 1);
        $env = ['POGOD_REPLACES' => 'old'];
        $this->assertSays(1, ['rolled back runs', 'POGOD_OUTBOX=old'], self::ONLY_SETTINGS, $env);

        $covered = $env + ['POGOD_OUTBOX' => 'old'];
        $this->assertSays(1, 'The outbox of "old" has no table', self::ONLY_SETTINGS, $covered);
        config(['database.default' => 'old']);
        (require __DIR__ . '/../stubs/outbox-migration.php')->up();
        $this->assertSays(0, 'A rollback takes back', self::ONLY_SETTINGS, $covered);

        $this->configure('queue', 'connections.old.after_commit', true);
        $this->assertSays(1, 'POGOD_AFTER_COMMIT=true', self::ONLY_SETTINGS, $env);
        $this->assertSays(0, 'A rollback takes back', self::ONLY_SETTINGS, $env + ['QUEUE_CONNECTION' => 'old']);
    }

    public function testItNamesAnotherConfigurationAndAMissingScheduler(): void
    {
        $this->serve(1, self::FAILED_TO);
        $this->server->run('pogod cron pause laravel');
        $this->project->replace('pogod.toml', '"failures", ', '');
        $this->assertSays(1, ['another version of', 'pogod cron resume laravel'], '--skip=probe');

        $this->server->run('pogod cron resume laravel && pogod config reload');
        $this->project->write('bin/crontab', "#!/bin/sh\ncat crontab\n");
        $this->project->run('chmod +x bin/crontab');
        $cron = ['PATH' => "{$this->project->dir}/bin:" . getenv('PATH')];
        $line = "* * * * * cd {$this->project->dir} && php artisan schedule:run >>/dev/null 2>&1\n";
        $this->project->write('crontab', $line);
        $this->assertSays(1, ['jobs of "failures"', 'runs twice'], '--skip=probe', $cron);

        $this->server->process->stop(60);
        $this->assertSays(1, 'WRONG node', '');
        $this->project->write('machine.toml', "[web]\nenabled = false\n[[worker]]\nprocesses = 0\n");
        $this->server->start('pogod serve --config machine.toml');
        $include = "include = \"{$this->project->dir}/pogod.toml\"";
        $this->assertSays(1, [$include, 'No worker takes', 'by your crontab'], '', $cron);

        $this->server->run('pogod php artisan queue:work --once --sleep=0');
        $this->assertSays(1, 'No worker has run it', '--wait=1');
        $this->assertSame([], $this->jobs('ready'));

        $this->project->write('crontab', "# $line* * * * * php /srv/other/artisan schedule:run\n");
        $this->assertSays(1, 'runs nowhere', '--skip=probe', $cron);

        $this->project->write('machine.toml', "[node]\n$include\n");
        $this->server->run('pogod config reload');
        $said = $this->server->run('pogod php artisan pogod:check || :');
        $this->assertStringMatchesFormat('%Ahas not applied %AA job has run%Aruns as the schedule%A', $said);
    }

    public function testAdviceFitsTheCommandAndTheSettings(): void
    {
        $this->serveBeside('sqlite', workers: 1);
        $toml = $this->project->read('pogod.toml');
        $this->project->write('pogod.toml', preg_replace('/^\[\[schedule]].*?(?=^\[|\z)/ms', '', $toml));
        $this->server->run('pogod config reload');
        $this->assertStringContainsString('give pogod:check --skip=scheduler', $this->move('old pogod')[1]);

        $this->configure('queue', 'default', 'sync');
        $this->configure('queue', 'connections.old-old', ['driver' => 'sync']);
        $this->configure('database', 'connections.sqlite.database', '/missing');
        $env = ['POGOD_REPLACES' => 'old', 'POGOD_OUTBOX' => 'sqlite', 'QUEUE_CONNECTION' => 'pogod'];
        $found = ['POGOD_REPLACES has no effect', 'config/queue.php needs', 'cannot be used', 'add --skip'];
        $said = $this->assertSays(1, $found, self::ONLY_SETTINGS, $env);
        $this->assertDoesNotMatchRegularExpression('/in \.env: (POGOD_REPLACES|POGOD_OUTBOX|QUEUE_CONN)/', $said);

        $this->server->process->stop(60);
        $this->assertStringNotContainsString('--skip', $this->assertSays(1, 'WRONG node', '--skip=node'));
    }

    public function testItNamesOverdueTasksAlthoughTheirSchedulerRuns(): void
    {
        $this->serve(1, self::FAILED_TO);
        $this->server->run('pogod cron pause laravel');
        $scheduler = $this->project->start("sh -c 'while sleep 1; do :; done' artisan schedule:work");
        $this->assertSays(0, 'The scheduler is run by', '--skip=probe');

        $schedule = RemoteScheduler::scheduleOf(RemoteRun::name());
        $report = ['tasks' => [['key' => 'a', 'name' => 'Due in 1970', 'next' => 1]]];
        $this->assertSame(TaskReport::Recorded, TaskReport::send($schedule, $report, 60, Node::gateway()));
        $this->assertSays(1, "\"$schedule\" has overdue tasks", '--skip=probe');

        // Once pogod runs the scheduler, the reports of the former one are expected to stop.
        $scheduler->stop(0);
        $this->server->run('pogod cron resume laravel');
        $this->assertSays(0, 'runs as the schedule "laravel".', '--skip=probe');
    }

    public function testItChecksRemoteWorkersWithTheRoleApp(): void
    {
        $this->project = Project::remote();
        $this->server = (new Server($this->project))->start();
        Workers::setUrl($this->project, Workers::urlOf($this->server));
        $artisan = PlainPhp::command() . ' artisan';
        $check = fn (): string => $this->server->run("$artisan pogod:check || :");
        $this->assertStringMatchesFormat('%ANo worker takes the jobs of "default"%Aruns nowhere%A', $check());
        $this->project->run('rm pogod.toml');
        $this->assertStringNotContainsString('pogod:install --scheduler', $check());

        $this->project->write('tasks.php', '<?php $schedule->call(fn () => null)->yearly();');
        $this->server->run("$artisan schedule:run");
        $this->project->start("$artisan queue:work");
        $this->project->await('the check passes', fn () => !str_contains($check(), 'WRONG'));
    }

    private function assertSays(int $status, array|string $texts, string $arguments, array $env = []): string
    {
        $said = $this->project->run("pogod php artisan pogod:check $arguments; echo \$?", $env + $this->server->env);
        foreach ((array) $texts as $text) {
            $this->assertStringContainsString($text, $said);
        }
        $this->assertStringEndsWith("\n$status\n", $said);

        return $said;
    }
}
