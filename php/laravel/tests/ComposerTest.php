<?php

declare(strict_types=1);

namespace Pogod\Laravel\Tests;

use PHPUnit\Framework\Attributes\TestWith;
use Pogod\Laravel\Tests\Support\Project;
use Pogod\Laravel\Tests\Support\TestCase;
use Pogod\Tests\Installation;
use Pogod\Tests\Repository;
use Pogod\Tests\Server;
use Pogod\Tests\Support\PlainPhp;

/** The ways in which an application gets the package. */
final class ComposerTest extends TestCase
{
    /** It needs no entry in /etc/passwd. */
    private const DEPLOY_USER = 61001;

    /** Every Debian has it. */
    private const GROUP = 'www-data';

    public function testDeployUserWithPackageFromGit(): void
    {
        posix_geteuid() === 0 || $this->markTestSkipped('Only root can act as another user.');
        $repository = new Repository();
        $this->require([['type' => 'vcs', 'url' => $repository->url()]]);
        $repository->delete();

        $dir = $this->project->dir;
        $this->project->run(PlainPhp::command() . ' artisan pogod:install');
        $node = "[node]\nsocket = 'node.sock'\ngroup = '" . self::GROUP . "'\n";
        $this->project->replace('pogod.toml', "[node]\n", $node);
        $this->project->withSchedulesByHand();
        $this->project->replace('pogod.toml', 'processes = 4', 'processes = 1');
        $this->project->replace('app/ConsoleKernel.php', "'scheduled command'", "'pushed', 'throw'");
        $this->shareWithOthers();
        $this->server = (new Server($this->project))->start();

        $env = ['POGOD_SOCKET' => "$dir/node.sock", 'DISTRIBUTION' => "$dir/distribution", 'PHPRC' => false];
        $as = fn (string $groups, string $php, string $command) => $this->project->run(
            sprintf('setpriv --reuid %1$d --regid %1$d ', self::DEPLOY_USER) . "$groups $php artisan $command || :",
            $env,
        );
        $member = '--groups ' . self::GROUP;

        foreach ([PlainPhp::command() . " -d extension=$dir/pogo.so", PlainPhp::command()] as $before => $php) {
            $this->assertStringContainsString('Permission denied', $as('--clear-groups', $php, 'shop:push'));
            $this->assertSame('', $as($member, $php, 'shop:push'));

            $failed = fn () => substr_count($as($member, $php, 'queue:failed'), 'App\Step');
            $this->project->await('the job is listed as failed', fn () => $failed() === $before + 1);
        }

        // pogod:check names two users, whichever of them cannot read the files of the other.
        $said = $as($member, $php, 'pogod:check');
        $this->assertStringMatchesFormat('%A61001 cannot read a private file%SUser=61001%A', strtr($said, "\n", ' '));

        $theirs = ['POGOD_DEFAULT_QUEUE' => 'theirs'] + $env;
        $this->project->start('setpriv --reuid ' . self::DEPLOY_USER . " $member $php artisan queue:work", $theirs);
        $check = fn (): string => $this->project->run("$php artisan pogod:check || :", $theirs);
        $this->project->await('it is named', fn () => str_contains($check(), 'as 61001, cannot read a private'));
    }

    #[TestWith(['1.2.0'])]
    #[TestWith(['0.0.0~git7+abc'])]
    public function testArchives(string $version): void
    {
        $archives = new Project();
        $archives->run(escapeshellarg(dirname(__DIR__, 3) . '/scripts/composer-archives.sh') . " '$version' .");
        $this->require([['type' => 'artifact', 'url' => $archives->dir]]);
        $archives->run('rm *');

        $this->assertStringContainsString('accepted', $this->pushWith(PlainPhp::command()));
    }

    public function testReadmeInstallsAndUpgradesForMachinesWithoutPogod(): void
    {
        preg_match_all('/^composer .*/m', file_get_contents(dirname(__DIR__, 3) . '/README.md'), $commands);
        $this->project = Project::skeleton();
        foreach (['0.4.0+20270105093000.g1a2b3c4', '0.5.0'] as $version) {
            $installation = new Installation($version);
            $this->project->run($installation->complete(implode(" &&\n", $commands[0])));
            $installation->files->remove();
        }

        $developers = $this->project;
        $this->project = $developers->copy();
        $developers->remove();
        $this->project->run('rm -r vendor bootstrap/cache/* pogod-packages/*0.4.0*');
        $this->project->run('composer install --no-cache && composer validate --no-check-all --no-check-publish');

        $this->assertStringContainsString('"0.5.0"', $this->project->read('vendor/pogod/pogod/composer.json'));
        $this->assertStringContainsString('accepted', $this->pushWith(PlainPhp::command()));
    }

    public function testUntaggedBuildsSortBetweenReleases(): void
    {
        $newestFirst = [
            '0.4+20270107000000' => '0.4.0.20270107000000-dev',
            '0.4' => '0.4',
            '0.4.0-rc1+20270106000000.g1a2b3c4' => '0.4.0-rc1.20270106000000-dev',
            '0.4.0-rc1' => '0.4.0-rc1',
            '0.3.0+20270105093000.g1a2b3c4' => '0.3.0.20270105093000-dev',
            '0.3.0+20270104093000.gf00ba12.dirty' => '0.3.0.20270104093000-dev',
            '0.3.0' => '0.3.0',
        ];
        $project = new Project();
        $script = escapeshellarg(dirname(__DIR__, 3) . '/scripts/composer-archives.sh');
        foreach (array_keys($newestFirst) as $version) {
            $project->run("$script '$version' archives");
        }
        $repositories = [['packagist.org' => false], ['type' => 'artifact', 'url' => 'archives']];
        $project->write('composer.json', json_encode(['repositories' => $repositories]));

        $project->run('composer show --all --format=json pogod/pogod >shown.json');

        $this->assertSame(array_values($newestFirst), json_decode($project->read('shown.json'), true)['versions']);
    }

    private function require(array $repositories): void
    {
        $this->project = Project::skeleton();
        $composer = json_decode($this->project->read('composer.json'), true);
        $composer['repositories'] = [['packagist.org' => false], ...$repositories];
        $this->project->write('composer.json', json_encode($composer));

        $this->project->run('composer require --classmap-authoritative pogod/pogod:@dev');
    }

    /** @return string what the command has printed, and "accepted" if the node has one more job */
    private function pushWith(string $php): string
    {
        if (!isset($this->server)) {
            $this->project->write('pogod.toml', '');
            $this->server = (new Server($this->project))->start()->connect();
        }
        pogo_queue_clear('default');
        $said = $this->server->run("QUEUE_CONNECTION=pogod $php artisan shop:push || :");

        return $said . (count($this->jobs('ready')) === 1 ? 'accepted' : '');
    }

    /** Laravel and the extension may be in a home that only root can enter. */
    private function shareWithOthers(): void
    {
        $this->project->run('mkdir distribution && cp -a "$DISTRIBUTION/share" distribution/ && cp '
            . escapeshellarg(dirname(__DIR__, 3) . '/bin/pogo.so') . ' . && grep -rlZF "$DISTRIBUTION" distribution '
            . '| xargs -0 sed -i "s|$DISTRIBUTION|$PWD/distribution|g" && touch storage/logs/laravel.log '
            . '&& chmod a+x "$SCRATCH" "$SCRATCH/.." && chmod -R a+rX . "$SCRATCH/plain" '
            . '&& chmod -R a+w storage bootstrap/cache && chmod 600 storage/*.key');
    }
}
