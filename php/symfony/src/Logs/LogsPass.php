<?php

declare(strict_types=1);

namespace Pogod\Symfony\Logs;

use Monolog\Handler\Handler;
use Symfony\Component\DependencyInjection\ChildDefinition;
use Symfony\Component\DependencyInjection\Compiler\CompilerPassInterface;
use Symfony\Component\DependencyInjection\ContainerBuilder;
use Symfony\Component\DependencyInjection\Definition;
use Symfony\Component\HttpKernel\Log\Logger;
use Symfony\Component\Messenger\Envelope;

/**
 * Connects the framework's loggers to JobLog. It runs after MonologBundle has made its channels, and after Symfony has
 * added its own logger.
 *
 * @internal
 */
final class LogsPass implements CompilerPassInterface
{
    public const SETTING = 'pogod.job_log';

    public function process(ContainerBuilder $container): void
    {
        if (!class_exists(Envelope::class) || !$container->getParameter(self::SETTING)) {
            return;
        }

        $log = new Definition(JobLog::class, ['%' . self::SETTING . '%']);
        foreach ($container->getDefinitions() as $logger) {
            if (self::isChannel($logger)) {
                $handler = new Definition(MonologHandler::class, [$log, self::handlersOf($logger)]);
                $logger->addMethodCall('pushHandler', [$handler]);
            } elseif ($logger->getClass() === Logger::class && $logger->getFactory() === null) {
                $logger->setClass(FallbackLogger::class)->setProperty('jobLog', $log);
            }
        }
    }

    private static function isChannel(Definition $logger): bool
    {
        return $logger instanceof ChildDefinition
            && $logger->getParent() === 'monolog.logger_prototype'
            && class_exists(Handler::class); // Monolog 1 lacks it
    }

    /** @return list<mixed> in the order in which they get a record */
    private static function handlersOf(Definition $logger): array
    {
        $handlers = [];
        foreach ($logger->getMethodCalls() as [$method, $arguments]) {
            if ($method === 'pushHandler') {
                array_unshift($handlers, reset($arguments));
            }
        }

        return $handlers;
    }
}
