/** Tests the Helm chart and the Compose file, without a kubelet or a container engine. */
package dev.mallard.testnet.orchestration;
