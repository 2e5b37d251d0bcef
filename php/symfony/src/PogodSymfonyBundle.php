<?php

declare(strict_types=1);

namespace Pogod\Symfony;

use Pogod\Pushes\Dropped;
use Pogod\Pushes\Push;
use Pogod\Settings\Kind;
use Pogod\Symfony\Lock\StoresPass;
use Pogod\Symfony\Logs\LogsPass;
use Pogod\Symfony\Messenger\TransportsPass;
use Pogod\Symfony\Outbox\AfterBus\AfterBusPass;
use Pogod\Symfony\Outbox\OutboxesPass;
use Pogod\Symfony\RateLimiter\LocksPass;
use Pogod\Symfony\Scheduler\RunPass;
use Pogod\Symfony\Steps\BusesPass;
use Pogod\Symfony\Steps\UnusedPass;
use Pogod\Symfony\Transactions\ConnectionsPass;
use Symfony\Component\Config\Definition\Configurator\DefinitionConfigurator;
use Symfony\Component\DependencyInjection\Compiler\PassConfig;
use Symfony\Component\DependencyInjection\ContainerBuilder;
use Symfony\Component\DependencyInjection\Loader\Configurator\ContainerConfigurator;
use Symfony\Component\HttpKernel\Bundle\AbstractBundle;
use Symfony\Component\Messenger\Envelope;
use Symfony\Component\RateLimiter\RateLimiterFactory;
use Symfony\Component\Scheduler\Schedule;

/** Adds pogod to those of Symfony's components that the application has. */
final class PogodSymfonyBundle extends AbstractBundle
{
    protected string $extensionAlias = 'pogod';

    public function build(ContainerBuilder $container): void
    {
        $container->addCompilerPass(new TransportsPass());
        $container->addCompilerPass(new BusesPass(), priority: 2);
        $container->addCompilerPass(new AfterBusPass(), priority: 1);
        $container->addCompilerPass(new UnusedPass(), PassConfig::TYPE_BEFORE_REMOVING);
        $container->addCompilerPass(new StoresPass());
        $container->addCompilerPass(new LocksPass());
        $container->addCompilerPass(new RunPass());
        $container->addCompilerPass(new OutboxesPass(), priority: 64);
        $container->addCompilerPass(new ConnectionsPass(), priority: 64);
        $container->addCompilerPass(new LogsPass(), priority: -64);
    }

    public function boot(): void
    {
        // @mago-expect analysis:possible-method-access-on-null the kernel sets the container before boot()
        Dropped::$listener = fn (Push $push, string $line) => $this->container->get('pogod.logger')->warning($line);
    }

    /** @mago-expect analysis:non-existent-method(6) the root is an ArrayNodeDefinition */
    public function configure(DefinitionConfigurator $definition): void
    {
        $dashboard = $definition->rootNode()->children()->arrayNode('dashboard')->canBeDisabled();
        $dashboard->info('Whether the application serves the dashboard.');

        $path = $dashboard->children()->scalarNode('path')->defaultValue('/pogod')->cannotBeEmpty();
        $path->info("The dashboard's path in the application.");

        $host = $dashboard->children()->scalarNode('host')->defaultNull();
        $host->info('The only host at which the dashboard is served.');

        $outbox = $definition->rootNode()->children()->arrayNode('outbox')->performNoDeepMerging();
        $outbox->info('The connections of Doctrine whose transactions cover a dispatch.')->example('default');
        $outbox->beforeNormalization()->always(OutboxesPass::namesIn(...));
        $outbox->scalarPrototype()->cannotBeEmpty();

        $strict = $definition->rootNode()->children()->booleanNode('outbox_strict')->defaultFalse();
        $strict->info('Whether a dispatch throws if it only looks like a part of a transaction.');

        $fallback = $definition->rootNode()->children()->booleanNode('outbox_fallback')->defaultFalse();
        $fallback->info('Whether a message waits in memory for the commit while the outbox has no table.');

        $steps = $definition->rootNode()->children()->booleanNode('steps_strict')->defaultFalse();
        $steps->info('Whether a step fails if it returns with changes that are not flushed or committed.');

        $log = $definition->rootNode()->children()->scalarNode('job_log')->defaultFalse();
        $log->info("The log level from which a job's page shows what its handlers have logged.")->example('info');
        $log->validate()
            ->ifTrue(static fn (mixed $level): bool => !Kind::LogLevel->takes($level))
            ->thenInvalid('%s is no log level, such as "info".');
    }

    /** @param array<mixed> $config */
    public function loadExtension(array $config, ContainerConfigurator $container, ContainerBuilder $builder): void
    {
        $container->import('../config/client.php');
        $container->services()->alias('pogod.logger', 'logger')->public();
        $container->import('../config/pages.php');

        if ($config['dashboard']['enabled']) {
            $builder->setParameter('pogod.dashboard.path', $config['dashboard']['path']);
            $builder->setParameter('pogod.dashboard.host', $config['dashboard']['host']);
            $container->import('../config/dashboard.php');
        }
        if (class_exists(Envelope::class)) {
            $container->import('../config/messenger.php');
            $container->import('../config/steps.php');
            $container->import('../config/check.php');
        }

        // They are always set, because Symfony refuses an environment variable that nothing uses.
        $builder->setParameter(OutboxesPass::STRICT, $config['outbox_strict']);
        $builder->setParameter(OutboxesPass::FALLBACK, $config['outbox_fallback']);
        $builder->setParameter('pogod.steps_strict', $config['steps_strict']);
        $builder->setParameter(LogsPass::SETTING, $config['job_log']);
        $builder->setParameter('pogod.work_ahead', '%env(default::POGOD_WORK_AHEAD)%');
        if ($config['outbox'] !== []) {
            $builder->setParameter(OutboxesPass::PARAMETER, array_unique($config['outbox']));
            $container->import('../config/outbox.php');
        }
        if (class_exists(RateLimiterFactory::class)) {
            $container->import('../config/rate_limiter.php');
        }
        if (class_exists(Schedule::class) && class_exists(Envelope::class)) {
            $container->import('../config/scheduler.php');
        }
    }
}
